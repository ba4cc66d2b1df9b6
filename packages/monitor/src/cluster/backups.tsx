/** The latest backups of the cluster. */
import type { Backup, BackupList } from '@grevy/api';
import { labelOf } from '@grevy/api/unknown-kind';
import { counted } from '../format/numbers.js';
import { agoText } from '../format/times.js';
import { missingHistoryText } from '../frame/missing-history.js';
import { ListTable } from '../parts/list-table.js';
import { Time } from '../parts/time.js';
import { get } from '../server/request.js';
import { usePolledQuery } from '../server/use-polled-query.js';
import { formatQueryRejection } from '../format/rejections.js';

/** Backups are polled rarely, because listing them reads every manifest in the backup store. */
const POLL_INTERVAL_MS = 30_000;
const SHOWN_BACKUPS = 10;

const STATES: Readonly<Record<Backup['state'], string>> = {
  COMPLETED: 'Completed',
  IN_PROGRESS: 'In progress',
  FAILED: 'Failed',
  INCOMPLETE: 'Incomplete',
  DOES_NOT_EXIST: 'Missing',
};

export function Backups() {
  const { value, rejection } = usePolledQuery(
    'backups',
    (signal) => get<BackupList>('/grevy/backups', signal),
    POLL_INTERVAL_MS,
  );
  const items = value?.items ?? [];
  return (
    <section aria-label="Backups">
      <h2>Backups</h2>
      {rejection !== undefined && <p class="red message">{formatQueryRejection(rejection)}</p>}
      {value !== undefined && <p class="soft">{summaryOf(value)}</p>}
      {items.length > 0 && (
        <ListTable headings={['Backup', 'State', ['Started', 'r']]}>
          {items
            .slice(0, SHOWN_BACKUPS)
            .map(({ backupId, state, failureReason, missingHistory = [], startDate }) => (
              <tr key={backupId}>
                <td class="num">{backupId}</td>
                <td
                  class={
                    (state === 'COMPLETED' || state === 'IN_PROGRESS') && missingHistory.length === 0
                      ? ''
                      : 'red wraps'
                  }
                >
                  {labelOf(STATES, state)}
                  {failureReason !== null && `: ${failureReason}`}
                  {missingHistory.length > 0 &&
                    `, with incomplete history: ${missingHistory.map(missingHistoryText).join(', ')}`}
                </td>
                <td class="r">{startDate !== null && <Time date={startDate} />}</td>
              </tr>
            ))}
        </ListTable>
      )}
    </section>
  );
}

function summaryOf({ hasStore, items }: BackupList): string {
  if (!hasStore) return 'No backup store is configured. The setting is zeebe.broker.data.backup.store.';
  const startDate = items.find(({ state }) => state === 'COMPLETED')?.startDate ?? null;
  if (startDate === null) return 'The store has no completed backup.';
  return `The store has ${counted(items.length, 'backup')}. The last completed one started ${agoText(startDate)}.`;
}
