import type { JoptOption } from '../parsers/jopt-parser.ts';

/** The options of `kafka-streams-application-reset.sh` as Kafka 3.8.0 has them. */
export const streamsResetOptions: readonly JoptOption[] = [
  {
    names: ['application-id'],
    description: 'The Kafka Streams application ID (application.id).',
    argument: 'required',
    type: 'String',
    argumentName: 'id',
    required: true,
  },
  {
    names: ['bootstrap-server'],
    description:
      'REQUIRED unless --bootstrap-servers(deprecated) is specified. The server(s) to connect to. The broker list string in the form HOST1:PORT1,HOST2:PORT2. (default: localhost:9092)',
    argument: 'required',
    type: 'String',
    argumentName: 'server to connect to',
  },
  {
    names: ['bootstrap-servers'],
    description:
      'DEPRECATED: Comma-separated list of broker urls with format: HOST1:PORT1,HOST2:PORT2',
    argument: 'required',
    type: 'String',
    argumentName: 'urls',
  },
  {
    names: ['by-duration'],
    description: "Reset offsets to offset by duration from current timestamp. Format: 'PnDTnHnMnS'",
    argument: 'required',
    type: 'String',
  },
  {
    names: ['config-file'],
    description:
      'Property file containing configs to be passed to admin clients and embedded consumer.',
    argument: 'required',
    type: 'String',
    argumentName: 'file name',
  },
  {
    names: ['dry-run'],
    description:
      'Display the actions that would be performed without executing the reset commands.',
  },
  {
    names: ['force'],
    description:
      'Force the removal of members of the consumer group (intended to remove stopped members if a long session timeout was used). Make sure to shut down all stream applications when this option is specified to avoid unexpected rebalances.',
  },
  {
    names: ['from-file'],
    description: 'Reset offsets to values defined in CSV file.',
    argument: 'required',
    type: 'String',
  },
  { names: ['help'], description: 'Print usage information.' },
  {
    names: ['input-topics'],
    description:
      'Comma-separated list of user input topics. For these topics, the tool by default will reset the offset to the earliest available offset. Reset to other offset position by appending other reset offset option, ex: --input-topics foo --shift-by 5',
    argument: 'required',
    type: 'String',
    argumentName: 'list',
  },
  {
    names: ['intermediate-topics'],
    description:
      'Comma-separated list of intermediate user topics (topics that are input and output topics, e.g., used in the deprecated through() method). For these topics, the tool will skip to the end.',
    argument: 'required',
    type: 'String',
    argumentName: 'list',
  },
  {
    names: ['internal-topics'],
    description:
      'Comma-separated list of internal topics to delete. Must be a subset of the internal topics marked for deletion by the default behaviour (do a dry-run without this option to view these topics).',
    argument: 'required',
    type: 'String',
    argumentName: 'list',
  },
  {
    names: ['shift-by'],
    description:
      "Reset offsets shifting current offset by 'n', where 'n' can be positive or negative",
    argument: 'required',
    type: 'Long',
    argumentName: 'number-of-offsets',
  },
  {
    names: ['to-datetime'],
    description: "Reset offsets to offset from datetime. Format: 'YYYY-MM-DDTHH:mm:SS.sss'",
    argument: 'required',
    type: 'String',
  },
  { names: ['to-earliest'], description: 'Reset offsets to earliest offset.' },
  { names: ['to-latest'], description: 'Reset offsets to latest offset.' },
  {
    names: ['to-offset'],
    description: 'Reset offsets to a specific offset.',
    argument: 'required',
    type: 'Long',
  },
  { names: ['version'], description: 'Display Kafka version.' },
];
