import {
  type ArgparseArgument,
  type ArgparseSpec,
  helpArgument,
} from '../parsers/argparse-spec.ts';

const program = 'kafka-transactions.sh';

const base: ArgparseSpec = {
  program,
  description:
    'This tool is used to analyze the transactional state of producers in the cluster. It can be used to detect and recover from hanging transactions.',
  arguments: [
    helpArgument,
    {
      names: ['-v', '--version'],
      help: 'show the version of this Kafka distribution and exit',
      kind: 'flag',
    },
    {
      names: ['--command-config'],
      help: 'property file containing configs to be passed to admin client',
      kind: 'value',
      metavar: 'FILE',
    },
    {
      names: ['--bootstrap-server'],
      help: 'hostname and port for the broker to connect to, in the form `host:port`  (multiple comma-separated entries can be given)',
      kind: 'value',
      metavar: 'host:port',
      required: true,
    },
  ],
};

function command(name: string, help: string, more: Partial<ArgparseSpec>): ArgparseSpec {
  const own = [helpArgument, ...(more.arguments ?? [])];
  return { ...more, program, command: name, help, parent: base, arguments: own };
}

function value(name: string, help: string, more: Partial<ArgparseArgument> = {}): ArgparseArgument {
  return { names: [name], help, kind: 'value', ...more };
}

const topic = value('--topic', 'topic name', { required: true });
const partition = value('--partition', 'partition number', { type: 'Integer', required: true });

/** The options of `kafka-transactions.sh` as Kafka 3.8.0 has them. */
export const transactionsSpec: ArgparseSpec = {
  ...base,
  subcommandSection: { title: 'commands', metavar: 'COMMAND' },
  subcommands: [
    command('list', 'list transactions', {
      arguments: [
        value(
          '--duration-filter',
          'Duration (in millis) to filter by: if < 0, all transactions will be returned; otherwise, only transactions running longer than this duration will be returned',
          { type: 'Long' },
        ),
      ],
    }),
    command('describe', 'describe the state of an active transactional-id', {
      description: 'Describe the state of an active transactional-id.',
      arguments: [value('--transactional-id', 'transactional id', { required: true })],
    }),
    command('describe-producers', 'describe the states of active producers for a topic partition', {
      arguments: [
        value(
          '--broker-id',
          'optional broker id to describe the producer state on a specific replica',
          { type: 'Integer' },
        ),
        topic,
        partition,
      ],
    }),
    command('abort', 'abort a hanging transaction (requires administrative privileges)', {
      arguments: [
        topic,
        partition,
        value('--start-offset', 'start offset of the transaction to abort', { type: 'Long' }),
        value('--producer-id', 'producer id', { type: 'Long' }),
        value('--producer-epoch', 'producer epoch', { type: 'Integer' }),
        value('--coordinator-epoch', 'coordinator epoch', { type: 'Integer' }),
      ],
      groups: [
        {
          title: 'Brokers on versions 3.0 and above',
          description:
            'For newer brokers, only the start offset of the transaction to be aborted is required',
          names: ['--start-offset'],
        },
        {
          title: 'Brokers on versions older than 3.0',
          description: 'For older brokers, you must provide all of these arguments',
          names: ['--producer-id', '--producer-epoch', '--coordinator-epoch'],
        },
      ],
    }),
    command('find-hanging', 'find hanging transactions', {
      arguments: [
        value('--broker-id', 'broker id to search for hanging transactions', { type: 'Integer' }),
        value(
          '--max-transaction-timeout',
          'maximum transaction timeout in minutes to limit the scope of the search (15 minutes by default)',
          { type: 'Integer', defaultValue: '15' },
        ),
        value('--topic', 'topic name to limit search to (required if --partition is specified)'),
        value('--partition', 'partition number', { type: 'Integer' }),
      ],
    }),
  ],
};
