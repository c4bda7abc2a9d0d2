// A command from a recorded shell session. The recording has `$ command`, its output, `[exit code]`
// and an empty line.

export interface RecordedCommand {
  /** The command line as in the recording, without the `$`. */
  readonly line: string;
  readonly name: string;
  readonly args: readonly string[];
  readonly stdin: string;
  /** Standard output, then standard error, and the exit code in brackets. */
  readonly output: string;
}

/**
 * Splits a recording into its commands. In a line that ends with `<< text`, the text is the
 * command's standard input.
 */
export function readRecordedSession(recording: string): RecordedCommand[] {
  return recording
    .split(/^(?=\$ )/m)
    .filter((text) => text.startsWith('$ '))
    .map((text) => {
      const [first = '', ...rest] = text.split('\n');
      const line = first.slice(2);
      const [command = '', stdin = ''] = line.split(' << ');
      const words = [...command.matchAll(/'([^']*)'|(\S+)/g)].map((m) => m[1] ?? m[2] ?? '');
      const [name = '', ...args] = words;
      const given = stdin.replaceAll('\\n', '\n').replaceAll('\\t', '\t');
      return { line, name, args, stdin: given, output: rest.join('\n').trimEnd() };
    });
}

export function formatCommand(
  line: string,
  result: { readonly stdout: string; readonly stderr: string; readonly exitCode: number },
): string {
  const printed = steadyText(result.stdout) + steadyText(result.stderr);
  return `$ ${line}\n${printed}[${result.exitCode}]\n\n`;
}

/**
 * Replaces values that differ from run to run: times, ids and rates. Removes tables of options,
 * which have their own test, and stack traces, which our tools do not print.
 */
export function steadyText(text: string): string {
  return (
    text
      .replace(/^\tat .*\n|^\t\.\.\. \d+ (more|common frames omitted)\n/gm, '')
      .replace(/^(Caused by|\tSuppressed): .*\n/gm, '')
      .replace(/^Option( \(\* = required\))? {2,}Description *\n[\s\S]*/m, '<usage>\n')
      .replace(/\d{4}-\d\d-\d\d \d\d:\d\d:\d\d[:,]\d{3}/g, '<time>')
      .replace(/\b(CreateTime:|[cC]ommitTimestamp=|txn\w+Timestamp=)\d{13}/g, '$1<ms>')
      .replace(/TopicId: \S+/g, 'TopicId: <id>')
      // Each console consumer without `--group` leaves an empty group with a random name.
      .replace(/^console-consumer-\d+.*\n|^\nConsumer group 'console-consumer-.*\n/gm, '')
      .replace(/adminclient-\d+|console-consumer-(<n>)?[\da-f-]+/g, '<client>')
      // An admin client's timeout has one of two messages, depending on timing.
      .replace(/Timed out waiting for a node assignment\. Call: [\w()=]+/g, '<timed out>')
      .replace(/Call\(callName=.*? attempt\(s\)/g, '<timed out>')
      .replace(/with correlation id \d+/g, 'with correlation id <n>')
      .replace(/producerId=\d+/g, 'producerId=<n>')
      .replace(/clientHost=[^,]+/g, 'clientHost=<host>')
      .replace(/Processed a total of \d\d+ messages/g, 'Processed a total of <n> messages')
      .replace(/\b(Epoch|HighWatermark|LeaderEpoch):(\s*)\d+/g, '$1:$2<n>')
      .replace(/^(1\s+)\d+(\s+0\s+)\d{13}(\s+)\d{13}/gm, '$1<n>$2<ms>$3<ms>')
      .replace(/^(performance-\S+\s+1\s+)\d+ */gm, '$1<n> ')
      .replace(/(\d+ records sent), .*/g, '$1, <rates>')
      .replace(/^(\d+\t)\d+(\.\d+)?$/gm, '$1<ms>')
      .replace(/^(Avg latency|Percentiles): .*/gm, '$1: <rates>')
      .replace(
        /^<time>, <time>, ([\d.]+), [^,]+, (\d+), .*/gm,
        '<time>, <time>, $1, <rate>, $2, <rates>',
      )
      .replace(/"logDir":"[^"]*"/g, '"logDir":"<dir>"')
      .replace(/: \/(tmp\/[\w-]+\/)?/g, ': /')
      .replace(/(Exception): $/gm, '$1')
      .replace(/\n{2,}$/, '\n')
  );
}
