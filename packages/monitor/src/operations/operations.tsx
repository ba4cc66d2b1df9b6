/** The Operations screen, which shows batch operations and the audit log. */
import type { BatchOperation, SearchPage } from '@grevy/api';
import { useState } from 'preact/hooks';
import { labelOf } from '@grevy/api/unknown-kind';
import { toOperation } from '../address.js';
import { State } from '../parts/icon.js';
import { ListTable } from '../parts/list-table.js';
import { LoadingOf } from '../parts/loading.js';
import { Permitted } from '../parts/permitted.js';
import { Time } from '../parts/time.js';
import { UserName } from '../people/names.js';
import { post } from '../server/request.js';
import { anyChange, useQuery } from '../server/use-query.js';
import { numberText } from '../format/numbers.js';
import { between, durationText } from '../format/times.js';
import { NEEDS } from '../sign-in/needs.js';
import { AuditLogSection } from './audit-log.js';
import { formatOperation, isUnfinished, STATE_LABELS } from './format-operation.js';
import { Progress } from './progress.js';

const SHOWN_OPERATIONS = 50;
/** "Show earlier operations" multiplies the limit by this factor. */
const MORE = 5;

export function Operations() {
  return (
    <main class="operations">
      <Permitted needs={NEEDS.readBatches()} denial="You cannot view batch operations.">
        <BatchOperations />
      </Permitted>
      <Permitted needs={NEEDS.readAuditLog()} denial="You cannot view the audit log.">
        <AuditLogSection />
      </Permitted>
    </main>
  );
}

function BatchOperations() {
  const [shownOperations, showOperations] = useState(SHOWN_OPERATIONS);
  const operations = useQuery(
    `operations ${shownOperations}`,
    (signal) => latestOperations(shownOperations, signal),
    anyChange,
  );
  const items = operations.value?.items ?? [];
  const running = items.filter(isUnfinished);
  const finished = items.filter((operation) => !isUnfinished(operation));
  return (
    <>
      <LoadingOf {...operations} />
      {running.map((operation) => (
        <Progress key={operation.batchOperationKey} operation={operation} onChange={operations.reload} />
      ))}
      {operations.value !== undefined && running.length === 0 && (
        <section>
          <h1>No active batch operations</h1>
          <p class="soft">
            Select instances in a list to retry, cancel, move, migrate or delete many at once.
          </p>
        </section>
      )}
      {finished.length > 0 && <Finished operations={finished} />}
      {items.length === shownOperations && (
        <p class="nothing">
          <button type="button" class="link" onClick={() => showOperations(shownOperations * MORE)}>
            Show earlier operations
          </button>
        </p>
      )}
    </>
  );
}

function Finished({ operations }: { operations: readonly BatchOperation[] }) {
  const hasPeople = operations.some(({ actorId }) => actorId !== null);
  return (
    <section>
      <h2>Past batch operations</h2>
      <ListTable
        headings={[
          'Operation',
          ['State', 'wide-only'],
          hasPeople && ['Started by', 'wide-only'],
          ['Items', 'r'],
          ['Failed', 'r'],
          ['Ended', 'r'],
          ['Duration', 'r wide-only'],
        ]}
      >
        {operations.map((operation) => (
          <tr
            key={operation.batchOperationKey}
            data-row
            tabIndex={-1}
            data-open={toOperation(operation.batchOperationKey)}
          >
            <td>
              <a class="link" href={toOperation(operation.batchOperationKey)}>
                {formatOperation(operation)}
              </a>
              {operation.errors.map(({ message }) => (
                <div key={message} class="red">
                  {message}
                </div>
              ))}
            </td>
            <td class="wide-only">{labelOf(STATE_LABELS, operation.state)}</td>
            {hasPeople && (
              <td class="wide-only c-user">
                {operation.actorId !== null && <UserName username={operation.actorId} />}
              </td>
            )}
            <td class="r num">{numberText(operation.operationsTotalCount)}</td>
            <td class="r num">
              {operation.operationsFailedCount === 0 ? (
                <span class="zero">0</span>
              ) : (
                <span class="red">
                  <State name="incident" size={10} label="" />
                  {numberText(operation.operationsFailedCount)}
                </span>
              )}
            </td>
            <td class="r num">{operation.endDate !== null && <Time date={operation.endDate} />}</td>
            <td class="r num wide-only">
              {operation.startDate !== null &&
                operation.endDate !== null &&
                durationText(between(operation.startDate, operation.endDate))}
            </td>
          </tr>
        ))}
      </ListTable>
    </section>
  );
}

function latestOperations(limit: number, signal: AbortSignal): Promise<SearchPage<BatchOperation>> {
  const sort = [{ field: 'startDate', order: 'DESC' }];
  return post('/batch-operations/search', { sort, page: { limit } }, signal);
}
