import { fill } from '../../../ui/translate.ts';
import type { LogDirectory, LogReplica } from '../../collect/log-directories.ts';
import { bytesCell } from '../controls/cells.ts';
import { PageHead } from '../controls/page-head.tsx';
import { Table } from '../controls/table.tsx';
import { errorWords, shownBytes, shownNumber, text } from '../page-state.ts';
import { useLoad } from '../use-load.ts';

/** Shows how full the log directories of each broker are, and which ones have failed. */
export function LogDirsView(props: { alias: string; tick: number }) {
  return (
    <>
      <PageHead title={text.logDirs} />
      <p class="soft">{text.howLogDirs}</p>
      <LogDirs {...props} />
    </>
  );
}

/** The directories of one broker, or of all. */
export function LogDirs({
  alias,
  tick,
  brokerId,
}: {
  alias: string;
  tick: number;
  brokerId?: number;
}) {
  const path = `/api/clusters/${alias}/log-dirs`;
  const { data, problem } = useLoad<readonly LogDirectory[]>(path, Math.floor(tick / 5_000));
  return (
    <>
      {problem.value !== '' && <p class="problem">{problem}</p>}
      {data.value !== undefined && (
        <Table
          empty={text['nobody-answers']}
          columns={[
            text.broker,
            text.directory,
            text.size,
            text.replicas,
            text.freeSpace,
            text.largestReplicas,
          ]}
          rows={data.value
            .filter((each) => each.brokerId === (brokerId ?? each.brokerId))
            .map((directory) => ({
              key: `${directory.brokerId} ${directory.path}`,
              isAlert: directory.content === undefined,
              cells: cellsOf(directory),
            }))}
        />
      )}
    </>
  );
}

function cellsOf({ brokerId, path, problem = '', content }: LogDirectory) {
  if (content === undefined) {
    const reason =
      problem === 'CLUSTER_AUTHORIZATION_FAILED' ? text.quorumDenied : errorWords(problem);
    const shown =
      problem === 'failed' ? text.dirFailed : fill(text.dirProblem, { problem: reason });
    return [brokerId, path || '–', '–', '–', '–', shown];
  }
  const { sizeBytes, replicas, usableBytes, largest } = content;
  return [
    brokerId,
    path,
    bytesCell(sizeBytes),
    shownNumber(replicas),
    bytesCell(usableBytes),
    largest.length === 0 ? '–' : largest.map((each) => <Replica key={each.name} replica={each} />),
  ];
}

function Replica({ replica: { name, sizeBytes, isFuture } }: { replica: LogReplica }) {
  return (
    <div>
      {name} <span class="soft">{shownBytes(sizeBytes)}</span>
      {isFuture && ` (${text.futureReplica})`}
    </div>
  );
}
