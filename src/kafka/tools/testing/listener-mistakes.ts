import type { ToolResult } from './tool-run.ts';

type Settings = Readonly<Record<string, string>>;

/** The machine worker1 with Apache Kafka or with ours. Its ZooKeeper runs on port 2181, and port 9099 is closed. */
export interface Stage {
  /** Formats a new log directory if the mode needs it, and starts a node. Resolves when it has started or exited. */
  startBroker(settings: Settings): Promise<BrokerStart>;
  runTool(name: string, args: readonly string[], stdin: string): Promise<ToolResult>;
}

export interface BrokerStart {
  /** Undefined if the broker runs. */
  readonly exitCode: number | undefined;
  readonly log: string;
  stop(): Promise<void>;
}

interface Mistake {
  readonly name: string;
  readonly listener: string;
  readonly advertised?: string;
  /** The listener and the advertised address of a second broker. */
  readonly second?: readonly [listener: string, advertised: string];
  /** The clients run once for each of these bootstrap servers. */
  readonly bootstrap?: readonly string[];
}

const local = 'localhost:9092';
const mistakes: readonly Mistake[] = [
  { name: 'a listener without a host', listener: ':9092', bootstrap: [local] },
  {
    name: 'a wrong bootstrap server',
    listener: local,
    bootstrap: ['localhost:9099', 'nohost:9092'],
  },
  {
    name: 'a closed port is advertised',
    listener: local,
    advertised: 'localhost:9099',
    bootstrap: [local],
  },
  {
    name: 'an unknown host is advertised',
    listener: local,
    advertised: 'nohost:9092',
    bootstrap: [local],
  },
  { name: '0.0.0.0 is advertised', listener: '0.0.0.0:9092' },
  { name: 'a listener on a foreign address', listener: '203.0.113.7:9092', advertised: local },
  { name: 'a listener on an unknown host', listener: 'nohost:9092', advertised: local },
  { name: 'two brokers listen on one port', listener: local, second: [local, 'localhost:9094'] },
  { name: 'two brokers advertise one address', listener: local, second: ['localhost:9094', local] },
];

export const cells = (['KRaft', 'ZooKeeper'] as const).flatMap((mode) =>
  mistakes.map((mistake, index) => ({
    ...mistake,
    index,
    mode,
    title: `${mode}: ${mistake.name}`,
  })),
);
type Cell = (typeof cells)[number];

/** The tools read this file. Its short timeouts make the recording quick. */
export const adminProperties = 'request.timeout.ms=6000\ndefault.api.timeout.ms=6000\n';

/** Makes a mistake, and returns what the brokers and the clients say about it. */
export async function play(stage: Stage, cell: Cell): Promise<string> {
  const brokers = [await stage.startBroker(settingsOf(cell, 1, cell.listener, cell.advertised))];
  try {
    if (cell.second) brokers.push(await stage.startBroker(settingsOf(cell, 2, ...cell.second)));
    const lines = brokers.flatMap((broker, at) => describeStart(at + 1, broker));
    for (const server of cell.bootstrap ?? []) {
      for (const command of commandsFor(server)) {
        const [name = '', ...args] = command.split(' ');
        const { stdout, stderr, exitCode } = await stage.runTool(name, args, 'hello\n');
        lines.push(`$ ${command}`, ...essentialLines(stdout + stderr), `exit ${exitCode}`);
      }
    }
    return `# ${cell.title}\n${lines.join('\n')}\n`;
  } finally {
    for (const broker of brokers.toReversed()) await broker.stop();
  }
}

export function settingsOf(
  { mode, index }: Cell,
  id: number,
  listener: string,
  advertised?: string,
): Settings {
  const common = {
    listeners: `PLAINTEXT://${listener}`,
    ...(advertised && { 'advertised.listeners': `PLAINTEXT://${advertised}` }),
    'offsets.topic.replication.factor': '1',
    'offsets.topic.num.partitions': '1',
    'group.initial.rebalance.delay.ms': '0',
  };
  if (mode === 'ZooKeeper')
    return { ...common, 'broker.id': `${id}`, 'zookeeper.connect': `localhost:2181/${index}` };
  return {
    ...common,
    ...(id === 1 && { listeners: `${common.listeners},CONTROLLER://localhost:9093` }),
    'node.id': `${id}`,
    'process.roles': id === 1 ? 'broker,controller' : 'broker',
    'controller.quorum.voters': '1@localhost:9093',
    'controller.listener.names': 'CONTROLLER',
  };
}

function commandsFor(server: string): readonly string[] {
  const admin = `--bootstrap-server ${server} --command-config admin.properties`;
  return [
    `kafka-topics.sh ${admin} --create --topic orders`,
    `kafka-topics.sh ${admin} --list`,
    `kafka-console-producer.sh --bootstrap-server ${server} --topic orders --max-block-ms 5000 --producer-property delivery.timeout.ms=6000 --request-timeout-ms 4000`,
    `kafka-console-consumer.sh --bootstrap-server ${server} --topic orders --from-beginning --max-messages 1 --timeout-ms 8000`,
  ];
}

/** For a broker that has exited, the exceptions in its last error tell why. */
function describeStart(id: number, { exitCode, log }: BrokerStart): readonly string[] {
  if (exitCode === undefined) return [`broker ${id} runs`];
  const last = log.slice(log.lastIndexOf('] ERROR '));
  const exceptions = essentialLines(last).filter((line) =>
    /^(Caused by: )?[a-z]+\.\S+: /.test(line),
  );
  return [`broker ${id} exits with ${exitCode}`, ...exceptions];
}

/** Returns the distinct lines, without stack frames, times, client ids and the sources of log lines. */
function essentialLines(output: string): readonly string[] {
  const lines = output
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^\s+(at |\.\.\. )/.test(line))
    .map((line) =>
      line
        .replace(/^\[\d{4}-[^\]]+\] (\w+) (\[\w+ clientId=[^\]]+\] )?/, '$1 ')
        .replace(/ ?\((org\.apache\.)?kafka\.[\w.$]+\)$/, '')
        .replace(/correlation id \d+/, 'correlation id N')
        .replace(/\d+ ms has passed/, 'N ms has passed'),
    );
  return [...new Set(lines)];
}
