import type { JoptOption } from '../parsers/jopt-parser.ts';

/** The options of `kafka-share-groups.sh` in Kafka 4.4. */
export const shareGroupsOptions: readonly JoptOption[] = [
  { names: ['all-groups'], description: 'Describe or delete all share groups.' },
  {
    names: ['all-topics'],
    description: 'Reset the offsets of all topics that the group has read.',
  },
  {
    names: ['bootstrap-server'],
    description: 'REQUIRED: The server(s) to connect to.',
    argument: 'required',
    argumentName: 'server to connect to',
  },
  {
    names: ['command-config'],
    description: 'A file with settings for the admin client.',
    argument: 'required',
    argumentName: 'command config property file',
  },
  {
    names: ['delete-offsets'],
    description: "Delete an empty group's offsets for the given topics.",
  },
  { names: ['delete'], description: 'Delete empty share groups with their offsets.' },
  { names: ['describe'], description: 'Show the offsets, members or state of share groups.' },
  { names: ['dry-run'], description: 'Only show the new offsets.' },
  { names: ['execute'], description: 'Set the new offsets.' },
  { names: ['export'], description: 'Print the new offsets as CSV.' },
  {
    names: ['from-file'],
    description: 'Reset to the offsets in a CSV file.',
    argument: 'required',
    argumentName: 'path to CSV file',
  },
  {
    names: ['group'],
    description: 'The share group.',
    argument: 'required',
    argumentName: 'group id',
  },
  { names: ['help'], description: 'Print usage information.' },
  { names: ['list'], description: 'List all share groups.' },
  { names: ['members'], description: 'With --describe: show the members and their partitions.' },
  {
    names: ['offsets'],
    description: 'With --describe: show start offsets and lag. This is the default.',
  },
  {
    names: ['reset-offsets'],
    description:
      'Set the start offsets of an empty group. Needs --dry-run or --execute. Also needs --from-file, or one of the --to options with --topic or --all-topics.',
  },
  {
    names: ['state'],
    description:
      'With --describe: show the state. With --list: show the states, or only groups in the given ones, such as stable,empty.',
    argument: 'optional',
  },
  {
    names: ['timeout'],
    description: 'How long to wait for each response.',
    argument: 'required',
    argumentName: 'timeout (ms)',
    type: 'Long',
  },
  { names: ['to-current'], description: 'Reset to the current start offset.' },
  {
    names: ['to-datetime'],
    description: 'Reset to a time, given as YYYY-MM-DDThh:mm:ss.sss.',
    argument: 'required',
    argumentName: 'datetime',
  },
  { names: ['to-earliest'], description: 'Reset to the start of the log.' },
  { names: ['to-latest'], description: 'Reset to the end of the log.' },
  {
    names: ['to-offset'],
    description: 'Reset to this offset.',
    argument: 'required',
    argumentName: 'offset',
    type: 'Long',
  },
  {
    names: ['topic'],
    description:
      'The topic whose offsets are reset or deleted. A reset also takes partitions, as in topic:0,1,2.',
    argument: 'required',
    argumentName: 'topic',
  },
  { names: ['verbose'], description: 'With --describe: also show epochs.' },
  { names: ['version'], description: 'Display Kafka version.' },
];
