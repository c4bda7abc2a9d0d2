import { type Message, pruneToVersion } from '../../../../protocol/testing/sample-requests.ts';
import { lastVersionOf } from '../request-table.ts';
import { showAnswer } from '../show-answer.ts';
import { comparedConfigs } from './admin-requests.ts';
import { apiNamed, type Reply, structsAt } from './asked-node.ts';
import type { Scene, Subject } from './scene.ts';

/** Texts for people, and what the manual lists as missing: some APIs, and the sizes of volumes. */
const ignoredFields: ReadonlySet<string> = new Set([
  ...['errorMessage', 'partitionErrorMessage', 'batchIndexErrorMessage', 'throttleTimeMs'],
  ...['apiKeys', 'totalBytes', 'usableBytes'],
]);
const partitionLists = [
  'partitions',
  'partitionResult',
  'partitionResponses',
  'resultsByPartition',
];
const nameFields = ['name', 'topic', 'groupId', 'transactionalId', 'entityName', 'resourceName'];
const dynamicTopicConfig = 1;
/** No value is this port, so no text is changed by chance. */
const noPort = -99_999;

/**
 * Formats a response for the comparison. Lists count as sets. The things of other scenes and topics
 * without partitions are left out.
 */
export function showReply(scene: Scene, subject: Subject, name: string, reply: Reply): string {
  if (typeof reply === 'string') return reply;
  const api = apiNamed(name);
  const { logDir, nowMs } = scene.node.access;
  const shared = pruneToVersion(api.response, lastVersionOf(api), reply);
  const ownFields = ['port', 'clusterId', ...(subject.ownFields ?? [])];
  const differing = { port: noPort, controllerPort: noPort, logDir, nowMs: nowMs(), ownFields };
  return showAnswer(api.response, cleaned(shared, scene.prefix) as Message, differing);
}

function cleaned(value: unknown, prefix: string): unknown {
  if (Array.isArray(value)) {
    const items = value
      .filter((one) => !isLeftOut(one, prefix))
      .flatMap(byPartition)
      .map((one) => cleaned(one, prefix));
    const byText = new Map(items.map((one) => [JSON.stringify(one, withoutBytes), one]));
    return [...byText.keys()].toSorted().map((text) => byText.get(text));
  }
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value;
  const fields = Object.entries(value).filter(([key]) => !ignoredFields.has(key));
  return Object.fromEntries(fields.map(([key, inner]) => [key, cleaned(inner, prefix)]));
}

/** Splits a topic into one entry for each partition, because a response may name a topic twice. */
function byPartition(item: unknown): unknown[] {
  if (typeof item !== 'object' || item === null || 'errorCode' in item) return [item];
  const list = partitionLists.find((name) => name in item);
  if (list === undefined) return [item];
  return structsAt(item as Message, list).map((partition) => ({ ...item, [list]: [partition] }));
}

function withoutBytes(key: string, value: unknown): unknown {
  return value instanceof Uint8Array ? `${key} ${value.length}` : value;
}

function isLeftOut(item: unknown, prefix: string): boolean {
  if (typeof item !== 'object' || item === null) return false;
  const struct = item as Message;
  if ('isSensitive' in struct) {
    const isSet = struct['configSource'] === dynamicTopicConfig;
    return !isSet && !comparedConfigs.includes(String(struct['name']));
  }
  if ('entity' in struct && 'values' in struct) {
    return structsAt(struct, 'entity').some((part) => isLeftOut(part, prefix));
  }
  const isForeign = (name: string) =>
    /^(s\d+-|__(?!cluster))/i.test(name) && !name.toLowerCase().startsWith(prefix);
  return nameFields.some((field) => isForeign(String(struct[field])));
}
