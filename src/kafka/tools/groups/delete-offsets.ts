import { BrokerError } from '../../client/connection/client-errors.ts';
import type { JoptCall } from '../jopt-tool.ts';
import { describeError } from '../tool.ts';
import type { GroupClients } from './describe-groups.ts';
import { readTopicArguments } from './topic-arguments.ts';

interface Row {
  readonly topic: string;
  /** Undefined if the topic does not exist. */
  readonly partition: number | undefined;
  readonly error: BrokerError | undefined;
}

/** Runs `--delete-offsets --group g --topic t`. */
export async function deleteOffsets(
  { options, output, usage }: JoptCall,
  { admin, groups }: GroupClients,
): Promise<void> {
  const group = options.valueOf('group') ?? '';
  const topics = options.valuesOf('topic');
  const { partitions, missingTopics } = await readTopicArguments(admin, topics, usage);
  const missing = missingTopics.map((topic): Row => {
    return { topic, partition: undefined, error: new BrokerError('UNKNOWN_TOPIC_OR_PARTITION') };
  });
  let rows: readonly Row[];
  let groupError: BrokerError | undefined;
  try {
    rows = (await groups.deleteOffsets(group, partitions)).map((result) => result);
  } catch (error) {
    if (!(error instanceof BrokerError)) throw error;
    groupError = error;
    rows = partitions.map((each) => ({ ...each, error: groupError }));
  }
  rows = [...missing, ...rows];
  const hasFailed = rows.some(({ error }) => error !== undefined);
  output.out(
    hasFailed
      ? `\nError: ${explain(group, groupError)}`
      : `Request succeed for deleting offsets with topic ${topics.join(', ')} group ${group}`,
  );
  // As in Kafka 3.8: these lines do not end with a newline.
  const print = (topic: string, partition: string, status: string) =>
    output.print(`${topic.padEnd(30)} ${partition.padEnd(15)} ${status.padEnd(15)}`);
  output.out();
  print('TOPIC', 'PARTITION', 'STATUS');
  for (const { topic, partition, error } of rows) {
    const status = error === undefined ? 'Successful' : `Error: :${describeError(error)}`;
    print(topic, String(partition ?? 'Not Provided'), status);
  }
}

function explain(group: string, error: BrokerError | undefined): string {
  switch (error?.code) {
    case undefined:
      return 'Encounter some partition level error, see the follow-up details:';
    case 'GROUP_ID_NOT_FOUND':
      return `'${group}' does not exist.`;
    case 'INVALID_GROUP_ID':
      return `'${group}' is not valid.`;
    case 'GROUP_AUTHORIZATION_FAILED':
      return `Access to '${group}' is not authorized.`;
    case 'NON_EMPTY_GROUP':
      return `Deleting offsets of a consumer group '${group}' is forbidden if the group is not empty.`;
    default:
      return `Encounter some unknown error: ${error?.code}`;
  }
}
