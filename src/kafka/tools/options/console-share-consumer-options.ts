import type { JoptOption } from '../parsers/jopt-parser.ts';

/** The options of `kafka-console-share-consumer.sh` in Kafka 4.4. */
export const consoleShareConsumerOptions: readonly JoptOption[] = [
  {
    names: ['bootstrap-server'],
    description: 'REQUIRED: The server(s) to connect to.',
    argument: 'required',
    argumentName: 'server to connect to',
  },
  {
    names: ['command-config'],
    description: 'A file with consumer settings. --command-property overrides them.',
    argument: 'required',
    argumentName: 'config file',
  },
  {
    names: ['command-property'],
    description: 'A consumer setting as key=value.',
    argument: 'required',
    argumentName: 'consumer_prop',
  },
  {
    names: ['consumer-config'],
    description: '(DEPRECATED) Use --command-config.',
    argument: 'required',
    argumentName: 'config file',
  },
  {
    names: ['consumer-property'],
    description: '(DEPRECATED) Use --command-property.',
    argument: 'required',
    argumentName: 'consumer_prop',
  },
  {
    names: ['enable-systest-events'],
    description: 'Print shutdown_complete at the end, for system tests.',
  },
  {
    names: ['formatter-config'],
    description: 'A file with formatter settings. --formatter-property overrides them.',
    argument: 'required',
    argumentName: 'config file',
  },
  {
    names: ['formatter-property'],
    description:
      'A formatter setting as key=value: print.timestamp, print.partition, print.offset, print.delivery, print.headers, print.key, print.value, key.separator, line.separator, headers.separator or null.literal.',
    argument: 'required',
    argumentName: 'prop',
  },
  {
    names: ['formatter'],
    description: 'The class that formats the records.',
    argument: 'required',
    argumentName: 'class',
    defaultValue: 'org.apache.kafka.tools.consumer.DefaultMessageFormatter',
  },
  {
    names: ['group'],
    description: 'The share group. The default is console-share-consumer.',
    argument: 'required',
    argumentName: 'share group id',
  },
  { names: ['help'], description: 'Print usage information.' },
  {
    names: ['key-deserializer'],
    description: 'The class that deserializes keys.',
    argument: 'required',
    argumentName: 'deserializer for keys',
  },
  {
    names: ['max-messages'],
    description: 'Exit after this many records.',
    argument: 'required',
    argumentName: 'num_messages',
    type: 'Integer',
  },
  {
    names: ['property'],
    description: '(DEPRECATED) Use --formatter-property.',
    argument: 'required',
    argumentName: 'prop',
  },
  {
    names: ['reject-message-on-error'],
    description: 'Reject a record that cannot be formatted, and continue.',
  },
  { names: ['reject'], description: 'Reject each record, so that it is not delivered again.' },
  { names: ['release'], description: 'Release each record, so that it is delivered again.' },
  {
    names: ['timeout-ms'],
    description: 'Exit when no record has arrived for this long.',
    argument: 'required',
    argumentName: 'timeout_ms',
    type: 'Integer',
  },
  {
    names: ['topic'],
    description: 'The topic to read.',
    argument: 'required',
    argumentName: 'topic',
  },
  {
    names: ['value-deserializer'],
    description: 'The class that deserializes values.',
    argument: 'required',
    argumentName: 'deserializer for values',
  },
  { names: ['version'], description: 'Display Kafka version.' },
];
