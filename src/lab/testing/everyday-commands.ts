/** Files on which the everyday commands work: a configuration, a tool's output, a log and a small tree. */
export const everydayFiles = String.raw`
printf '%s\n' '# The node' node.id=1 '' 'listeners=PLAINTEXT://:9092,CONTROLLER://:9093' '#log.dirs=/tmp/a' '  log.dirs=/tmp/kraft-logs' num.partitions=12 > conf
printf '%s\n' 'GROUP TOPIC PARTITION LAG' 'g1 orders   0 120' 'g1 orders  10 -' 'g2 Clicks   2 9' 'g2 clicks   1 9.5' 'g3 订单 3 1e3' > lag
printf '[10:00:01,5] INFO Leader: 1\tIsr: 1,2\r\n[10:00:02,7] WARN slow a.b\r\n[10:00:03,1] INFO ok\r\n[10:00:04,0] ERROR Leader: 23 lost' > log
mkdir -p d/t-0 d/t-1 d/empty; seq 400 > d/t-0/00.log; : > d/t-0/00.index; echo 'x y' > 'd/t-1/a b.LOG'; echo 9092 > d/run.sh; chmod 755 d/run.sh
`;

/** Returns every command that takes one choice from each list. */
function combine(...lists: readonly (readonly string[])[]): string[] {
  return lists.reduce<string[]>(
    (heads, list) => heads.flatMap((head) => list.map((word) => `${head} ${word}`.trim())),
    [''],
  );
}

/** Returns the lines of a text in which backslashes are letters. */
function lines(text: TemplateStringsArray): string[] {
  return String.raw(text).trim().split(/\n\s*/);
}

/** Commands by tool. Where the order of a directory's entries is open, they sort their output. */
export const everydayCommands: Readonly<Record<string, readonly string[]>> = {
  grep: [
    ...combine(
      ['grep'],
      ['', '-v', '-in', '-c', '-ob', '-w', '-L', '-A1', '-hB1 -m1', '-Eo'],
      lines`
        '^#\|^$'
        'log\.dirs'
        '[0-9]{2,}'
        '[[:alpha:]]* [0-9]'
        -e INFO -e 'k.$'`,
      ['conf log lag'],
    ),
    ...lines`
      grep -oP 'Leader: \K\d+' log
      grep -oP '(?i)(?<=leader: )\d+' log
      grep -r 9092 | sort
      grep -r 9092 conf
      grep -rl --exclude-dir=t-0 . d | sort
      grep -rn --include='*.sh' 90 .
      grep -c '\t' log
      grep '[:digit:]' conf
      grep -f /dev/null conf
      grep -Fx -e node.id=1 -e node conf
      grep -oF -e log -e log.dirs conf
      grep -E '^.{,3}$' conf
      grep -A1 --no-group-separator = conf
      grep -q node nothing conf
      grep '\(9\)0\1' conf`,
  ],
  sed: [
    ...combine(
      ['sed', 'sed -n'],
      lines`
        '2p'
        '$p'
        '/^#/d;/^$/d;p'
        '0,/[0-9]/s/[0-9]/X/p'
        '2,+1{s/^/#/;p}'
        's/\r$//p'
        's/.$//p'
        's/ */_/gp'
        -E 's|(\w+)=(.*)|\U\1\E \2|p'
        '/log\|WARN/a one\ntwo'
        '1i\  first'
        '2,3c changed'
        '$a last'
        ':a;N;$!ba;s/\n/,/gp'
        '1!G;h;$p'
        'y/abc/xyz/;2q'
        l`,
      ['conf', 'log'],
    ),
    ...lines`
      sed -i.bak 's#^\s*log.dirs=.*#log.dirs=/data#' conf; cat conf conf.bak
      sed -i 2q conf; cat conf
      sed -i '$d' conf log; cat conf log
      sed -s -n '1F;$=' conf lag
      sed 's/[/]/-/2' conf
      sed 's/=/\x27/ ; s|a\|b|x|' conf
      sed 's/node/\1/' conf
      sed 'b nowhere' conf
      sed -n '/node.id/,/dirs/{//!p}' conf
      sed '2r lag' conf
      sed -n '1~2w /dev/stdout' conf
      sed p log conf
      sed '$!N;P;D' log`,
  ],
  awk: [
    ...combine(
      ['awk', "awk -F'[=:,]'", "awk -F'( +|=)' -v OFS=-"],
      lines`
        '{print $2, $NF}'
        'NR>1 && $4>9'
        '{s+=$4} END {printf "%d %.0f %5.2f\n", s, 2.5, s/NR}'
        '{$1=$1} 1'
        '!seen[$1]++'
        '/^[^#]/ {n++} END {print n, m==0, m==""}'
        '{gsub(/[0-9]*/, "<&>"); print}'
        '{print length($1), toupper(substr($0, 0, 3))}'`,
      ['conf', 'lag', 'log'],
    ),
    ...lines`
      awk '{sum[$1]+=$4} END {for (g in sum) print g, sum[g]}' lag | sort
      awk 'NR>1 {p[$3]=$2} END {for (i in p) print i, p[i]}' lag
      awk '{n[$1]++} END {PROCINFO["sorted_in"]="@val_num_desc"; for (g in n) print g, n[g]}' lag
      awk '{a[$2]} END {n=asorti(a, b); for (i=1; i<=n; i++) print b[i]}' lag
      awk '{a[i++]+=2} END {print i, length(a)}' lag
      awk 'match($0, /Leader: ([0-9]+)/, m) {print m[1], RSTART}' log
      awk '{print gensub(/(.)=(.)/, "\\2=\\1", "g")}' conf
      awk 'BEGIN {IGNORECASE=1} /clicks/' lag
      awk '{FS="="; print $1}' conf
      awk -F'[\\[\\]]' '{print $2}' log
      awk '{gsub(/[\[\]\r]/, ""); print}' log
      awk -v RS= -F= '{print NF}' conf
      awk -v RS='[=,]+' '{print NR ": " $0}' conf
      awk 'NR==FNR {a[FNR]=$1; next} {print FILENAME, a[FNR], $1}' conf lag
      awk '/node.id/ {getline; getline; print FNR, $0}' conf
      awk 'BEGIN {while (("seq 3" | getline x) > 0) n+=x; print n, NR}'
      awk '{print $1 | "sort -r"}' lag
      awk 'BEGIN {print mktime("2024 08 01 10 00 00"), strftime("%F", 86400), 2^53, 1e6/3, substr("hello", 1.5, 2.5)}'
      awk '{printf "%s %s\n", $1}' lag
      awk '$4 == "-" {exit 3} END {print NR}' lag`,
  ],
  sort: [
    ...combine(
      ['sort'],
      ['', '-r', '-u', '-f', '-s'],
      ['', '-k2', '-k2,2', '-k3n', '-k4,4nr', '-k4g', '-k3b,3', '-k2.2,2.3', "-t' ' -k1,1 -k2r"],
      ['lag'],
    ),
    ...lines`
      printf '%s\n' 2M 900K 1.5G 12 3k | sort -h
      printf '%s\n' t-10 t-2 t-1.5 ta 3.8.0 3.10.0 | sort -V
      sort -t= -k2n conf
      sort -c lag
      printf 'a\na\n' | sort -Cu
      sort -t ab lag
      sort -R lag | sort
      sort -o lag lag; cat lag`,
  ],
  cut: [
    ...combine(
      [
        'cut -d= -f',
        "cut -d' ' -s -f",
        'cut -d, --complement -f',
        'cut -c',
        'cut --output-delimiter=: -c',
        'cut -b',
      ],
      ['1', '2-', '-2', '3,1', '1-2,5-6', '3-1'],
      ['conf log'],
    ),
    'cut -f2 log',
    'echo 订单 | cut -b1-3',
  ],
  find: [
    ...combine(
      ['find d', 'find . -mindepth 2', 'find d/ -maxdepth 1'],
      lines`
        -type f
        -iname '*.log'
        -type d -empty
        -type f -size +1k
        -type f -size -1
        ! -name '*.log' -type f -mmin -5
        -name t-0 -prune -o -print
        \( -name '*.sh' -o -name '*.index' \) -exec basename {} \;
        -regex '.*\.\(log\|sh\)'
        -regextype posix-extended -regex '.*/t-[0-9]+'
        -type f -printf '%-6s %f %h %P %d\n'
        -type f -perm -u+x
        -type f -newermt 2001-01-01 -mtime -1`,
      ['| sort'],
    ),
    ...lines`
      find d -name '*.log' -delete; find d -type f | sort
      find d -name '*.log' -exec wc -l {} +
      find d -name run.sh -print -quit
      find d -name a b
      find d -maxdepth x
      find nothing`,
  ],
  xargs: [
    ...combine(
      ['cat lag |', String.raw`printf '%s\n' "a 'b c'" ' d$& ' '' e |`, ': |'],
      ['xargs'],
      ['', '-r', '-n2', '-L2', '-I{}', '-i', String.raw`-d'\n'`, '-d, -n1'],
      ["printf '<%s>' {}"],
    ),
    ...lines`
      find d -type f -print0 | sort -z | xargs -0 -n1 basename
      xargs -a conf
      seq 3 | xargs -n1 sh -c 'echo $0; exit 255'
      seq 2 | xargs -n1 sh -c 'echo $0; exit 127'
      seq 4 | xargs -P0 -n1 | sort
      f() { echo "f $1"; }; export -f f; seq 2 | xargs -I% bash -c 'f %'`,
  ],
  tar: [
    ...combine(
      ['tar -czf a d;', 'tar cf a --exclude="*.index" d conf;', 'tar -zcf a -C d .;'],
      lines`
        tar -tf a | sort
        mkdir o; tar -xvf a -C o | sort; find o | sort
        mkdir o; tar xf a -C o --strip-components 1; find o -type f -perm 755
        tar -tf a --exclude=t-0 | sort
        tar -tf a --wildcards '*.log'
        tar -xf a nothing`,
    ),
    ...lines`
      tar -cvf a.tar d | sort
      tar -cf a.tgz conf; gzip -dc a.tgz | wc -c
      tar -caf a.tgz conf; gzip -dc a.tgz | tar -xO
      tar -cf - conf lag | tar -xOf - lag
      tar -cf a conf nothing
      tar -cf a d/t-0/00.index; tar -tvf a | cut -c1-10`,
  ],
};
