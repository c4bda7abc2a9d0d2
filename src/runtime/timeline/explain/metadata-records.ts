import { metadataRecordToJson } from '../../../protocol/metadata-record-json.ts';
import { controlRecordTypeOf } from '../../../protocol/records/control-records.ts';
import { batchesOf } from '../../../protocol/records/record-batch.ts';
import { isSecretSetting } from '../read-frame.ts';

interface MetadataRecord {
  readonly type: string;
  readonly data?: { readonly name: string; readonly topicId: string };
}

/** Lists the types of the records apart from no-ops, and notes the names of new topics. */
export function readMetadataRecords(
  bytes: Uint8Array,
  topicNames: Map<string, string>,
): { readonly types: readonly string[]; readonly hasSecret: boolean } {
  const batches = [...batchesOf(bytes)];
  const records = batches.flatMap((batch) =>
    [...batch.records()].map(
      (record): MetadataRecord =>
        batch.isControl || record.value === null
          ? { type: String(controlRecordTypeOf(record)) }
          : JSON.parse(metadataRecordToJson(record.value)),
    ),
  );
  for (const { type, data } of records) {
    if (type === 'TOPIC_RECORD' && data !== undefined) topicNames.set(data.topicId, data.name);
  }
  // The unreadable rest of a cut frame may hold anything.
  const isCut = batches.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) < bytes.length;
  const types = new Set(records.map(({ type }) => type.replace(/_RECORD$/, '')));
  types.delete('NO_OP');
  return { types: [...types], hasSecret: isCut || records.some(isSecret) };
}

function isSecret({ type, data }: MetadataRecord): boolean {
  return type === 'CONFIG_RECORD'
    ? isSecretSetting(data?.name)
    : type === 'USER_SCRAM_CREDENTIAL_RECORD';
}
