export const en = {
  title: 'Playground',
  intro: 'A cluster without a lesson. Each setup stores its own topics and files in this browser.',
  shell: 'Shell',
  consumer: 'Consumer',
  setups: 'Cluster',
  single: 'One broker',
  kraft: 'Three KRaft nodes',
  zookeeper: 'Three brokers with ZooKeeper',
  benchmark: 'Benchmark a cluster',
  benchmarkText:
    'Each of the three brokers has a link of 40 Mbit/s, which carries about 4.5 MB/s each way. Run the tools on the machine client, which has no limit.',
  hardwareText: 'Change the hardware, predict the result, and run the test again.',
  empty: 'Follow a tutorial',
  tutorial: 'Bring your own guide',
  tutorialText:
    'Nothing runs on worker1, worker2 and worker3. Paste the commands of a blog post, a video or Apache’s quickstart. Some steps need a change, and the terminal has hints for the common ones.',
  install: 'Download Kafka',
  installText:
    'Use your guide’s URL for Kafka, ZooKeeper or EFAK. The lab serves its own version under that name, without the internet.',
  aliases: 'Use the guide’s addresses',
  aliasesText:
    'Give each machine the IP address and host name that the guide uses. You can then keep those addresses in its files and commands.',
  differences: 'Java, users and Docker',
  differencesText:
    'The lab needs no Java, so steps that install it do nothing. Users, su, chown and systemd units work, but every user has all rights. There is no Docker or TLS.',
  templates: 'Start from an example',
  console: 'Console tools',
  consoleText:
    'Create a topic, read it in one terminal, and write to it from the other. Start lab does this for you.',
  kafkajs: 'kafkajs',
  kafkajsText: 'A producer and a consumer in JavaScript.',
  perf: 'Performance test',
  perfText: 'Watch throughput and latency live. Then change a setting and compare the runs.',
  streams: 'Kafka Streams',
  streamsText:
    'A word count in TypeScript, which runs in the background. To use your own, paste its Java over this program.',
  download: 'Download project',
  efak: 'EFAK',
  efakText:
    'A web page that shows brokers, topics and lag. Log in as {username} with the password {password}.',
  startEfak: 'Start EFAK',
  share: 'Share',
  shareTitle: 'Share this lab',
  shareIntro:
    '{setup}. The link holds the files and commands, and nothing is uploaded. It holds no records: let the commands create the topics and write them.',
  collecting: 'Reading the machines …',
  note: 'Your question (optional)',
  commandsLabel: 'Commands, one per line',
  commandsHelp:
    'They run in this order on worker1. End a line with & if its program keeps running. Begin it with ssh worker2 for another machine.',
  leftOut: 'Too large for a link, or not text: {files}',
  link: 'Link',
  embed: 'In a web page',
  copy: 'Copy',
  copied: 'Copied',
  close: 'Close',
  linkIntro: 'A shared lab: {setup}. Nothing runs until you start it.',
  authorWrites: 'The link’s author writes',
  commands: 'Commands',
  files: 'Files',
  runAll: 'Start and run all',
  run: 'Run',
  running: 'Running …',
  done: 'Done',
  endedWith: 'Exited with code {status}',
  linkIsConfined:
    'The link’s programs cannot reach the internet, your class or your other work. This lab ends with the page. To keep your changes, share it again.',
  cannotRun:
    'This site or browser cannot isolate a stranger’s code, so the link does not run here. You can read its commands and files.',
  openOwn: 'Open your own playground',
  openInTab: 'Open in a new tab',
  damaged: 'This link is damaged. It may have been cut off: ask for the whole link.',
  tooLarge:
    'This is too large for a link. The limits are {characters} characters, {unpackedKib} KiB unpacked, {files} files and {commands} commands.',
  hiddenCharacters:
    'A command or file name contains control characters or invisible characters, which are not allowed in a link.',
};
