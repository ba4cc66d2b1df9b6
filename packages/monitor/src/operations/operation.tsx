/** One batch operation, running or finished: its progress, and what became of each item. */
import type { BatchOperation, BatchOperationItem, SearchPage } from '@grevy/api';
import { useState } from 'preact/hooks';
import { labelOf } from '@grevy/api/unknown-kind';
import { numberText } from '../format/numbers.js';
import { STATE_WORDS } from '../format/states.js';
import { Checkbox } from '../parts/checkbox.js';
import { InstanceLink } from '../parts/instance-link.js';
import { Key } from '../parts/key.js';
import { ListTable } from '../parts/list-table.js';
import { Time } from '../parts/time.js';
import { post } from '../server/request.js';
import { useQuery } from '../server/use-query.js';
import { formatFailure } from './format-operation.js';
import { Progress } from './progress.js';
import { QueryStatus } from '../parts/query-status.js';

const ITEMS_PER_PAGE = 100;

const ITEM_STATES: Readonly<Record<BatchOperationItem['state'], string>> = {
  ACTIVE: STATE_WORDS.pending,
  COMPLETED: STATE_WORDS.completed,
  SKIPPED: STATE_WORDS.skipped,
  CANCELED: 'Not processed',
  FAILED: STATE_WORDS.failed,
};

export function OperationPage({ operationKey }: { operationKey: string }) {
  const { value, rejection, reload } = useQuery(operationKey, (signal) =>
    post<SearchPage<BatchOperation>>(
      '/batch-operations/search',
      { filter: { batchOperationKey: operationKey } },
      signal,
    ),
  );
  const operation = value?.items[0];
  return (
    <main class="operations" tabIndex={0}>
      <QueryStatus value={value} rejection={rejection} />
      {value?.items.length === 0 && (
        <p class="nothing">This batch operation does not exist, or it was deleted.</p>
      )}
      {operation !== undefined && (
        <>
          <Progress operation={operation} onChange={reload} />
          <Items operation={operation} />
        </>
      )}
    </main>
  );
}

function Items({ operation }: { operation: BatchOperation }) {
  const { batchOperationKey, batchOperationType, operationsFailedCount } = operation;
  const [isFailedOnly, setFailedOnly] = useState(false);
  const [from, setFrom] = useState(0);
  const request = {
    filter: { batchOperationKey, ...(isFailedOnly && { state: 'FAILED' }) },
    page: { from, limit: ITEMS_PER_PAGE },
  };
  const { value } = useQuery(JSON.stringify(request), (signal) =>
    post<SearchPage<BatchOperationItem>>('/batch-operation-items/search', request, signal),
  );
  const items = value?.items ?? [];
  const total = isFailedOnly ? operationsFailedCount : operation.operationsTotalCount;
  const isDeletion = batchOperationType === 'DELETE_PROCESS_INSTANCE';
  return (
    <section aria-label="Items">
      <div class="head">
        <h2>Items</h2>
        {operationsFailedCount > 0 && (
          <Checkbox
            isChecked={isFailedOnly}
            onChange={(isChecked) => {
              setFailedOnly(isChecked);
              setFrom(0);
            }}
          >
            Failed only
          </Checkbox>
        )}
      </div>
      <ListTable class="items" headings={['Instance', ['Time', 'wide-only'], 'Result']}>
        {items.map(({ itemKey, processInstanceKey, state, processedDate, errorMessage }) => (
          <tr key={itemKey}>
            <td>
              {isDeletion && state === 'COMPLETED' ? (
                <Key value={processInstanceKey} />
              ) : (
                <InstanceLink instanceKey={processInstanceKey} />
              )}
            </td>
            <td class="wide-only">{processedDate !== null && <Time date={processedDate} />}</td>
            <td class={state === 'FAILED' ? 'red wraps' : 'wraps'}>
              {labelOf(ITEM_STATES, state)}
              {errorMessage !== null && `: ${formatFailure(errorMessage)}`}
            </td>
          </tr>
        ))}
      </ListTable>
      {total > ITEMS_PER_PAGE && (
        <div class="act num">
          <button type="button" disabled={from === 0} onClick={() => setFrom(from - ITEMS_PER_PAGE)}>
            Previous
          </button>
          <button
            type="button"
            disabled={from + ITEMS_PER_PAGE >= total}
            onClick={() => setFrom(from + ITEMS_PER_PAGE)}
          >
            Next
          </button>
          {numberText(from + 1)} to {numberText(Math.min(from + ITEMS_PER_PAGE, total))} of{' '}
          {numberText(total)}
        </div>
      )}
    </section>
  );
}
