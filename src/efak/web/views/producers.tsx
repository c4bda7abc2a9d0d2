import type { ActiveProducer } from '../../../kafka/client/admin/transaction-admin.ts';
import { momentCell } from '../controls/cells.ts';
import { Table } from '../controls/table.tsx';
import { text } from '../page-state.ts';
import { useLoad } from '../use-load.ts';

/** Shows the idempotent and transactional producers that the partitions of a topic know. */
export function Producers({ path }: { path: string }) {
  const { data, problem } = useLoad<readonly ActiveProducer[]>(`${path}/producers`);
  return (
    <details>
      <summary>{text.producers}</summary>
      {problem.value !== '' && <p class="problem">{problem}</p>}
      <Table
        empty={text.noProducers}
        columns={[text.partition, text.producerId, text.epoch, text.lastRecord, text.openFrom]}
        rows={(data.value ?? []).map((each) => ({
          key: `${each.partition} ${each.producerId}`,
          cells: [
            each.partition,
            each.producerId,
            each.producerEpoch,
            momentCell(each.lastTimestamp),
            each.currentTxnStartOffset < 0 ? '–' : each.currentTxnStartOffset,
          ],
        }))}
      />
    </details>
  );
}
