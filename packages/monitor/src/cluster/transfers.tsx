/** The progress of the running transfers of state, history and backups. */
import type { ClusterBroker } from '@grevy/api';
import { formatProgress, type TransferProgress } from '@grevy/protocol/transfer-progress';
import { labelOf } from '@grevy/api/unknown-kind';
import { ListTable } from '../parts/list-table.js';

const KINDS: Readonly<Record<TransferProgress['kind'], string>> = {
  STATE: 'State',
  HISTORY: 'History',
  BACKUP: 'Backup',
};

export function Transfers({ brokers }: { brokers: readonly ClusterBroker[] }) {
  const rows = brokers.flatMap(({ nodeId, transfers = [] }) =>
    transfers.map((each) => ({ nodeId, ...each })),
  );
  if (rows.length === 0) return null;
  return (
    <section aria-label="Transfers">
      <h2>Transfers</h2>
      <ListTable headings={['Broker', 'Partition', 'Data', ['Progress', 'r']]}>
        {rows.map((row, index) => (
          <tr key={index}>
            <td class="num">{row.nodeId}</td>
            <td class="num">{row.partitionId}</td>
            <td>{labelOf(KINDS, row.kind)}</td>
            <td class="r">
              {formatProgress(row)}
              <progress class="wide-only" aria-hidden value={row.doneBytes} max={row.totalBytes} />
            </td>
          </tr>
        ))}
      </ListTable>
    </section>
  );
}
