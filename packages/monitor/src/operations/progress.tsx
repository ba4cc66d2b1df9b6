/** Shows the progress of a batch operation, its controls while it runs, and its failures grouped by reason. */
import type { BatchOperation, BatchOperationItem, SearchPage } from '@grevy/api';
import { labelOf } from '@grevy/api/unknown-kind';
import { toOperation } from '../address.js';
import { numberText } from '../format/numbers.js';
import { formatRejection } from '../format/rejections.js';
import { STATE_WORDS } from '../format/states.js';
import { between, durationText } from '../format/times.js';
import { InstanceLink } from '../parts/instance-link.js';
import { ListTable } from '../parts/list-table.js';
import { tell } from '../parts/stage.js';
import { Time } from '../parts/time.js';
import { WriteButton } from '../parts/write-button.js';
import { UserName } from '../people/names.js';
import { post } from '../server/request.js';
import { anyChange, useQuery } from '../server/use-query.js';
import { NEEDS } from '../sign-in/needs.js';
import { formatFailure, formatOperation, isUnfinished, STATE_LABELS } from './format-operation.js';

const SHOWN_FAILURES = 1_000;

export function Progress({ operation, onChange }: { operation: BatchOperation; onChange: () => void }) {
  const { batchOperationKey: key, state } = operation;
  const {
    operationsTotalCount: total,
    operationsFailedCount: failed,
    operationsCompletedCount: done,
  } = operation;
  const left = Math.max(0, total - done - failed);
  const isSuspended = state === 'SUSPENDED';
  const elapsedMs = operation.startDate === null ? 0 : between(operation.startDate, null);
  const leftMs = done + failed === 0 ? undefined : (elapsedMs / (done + failed)) * left;
  const control = async (name: 'suspension' | 'resumption' | 'cancellation') => {
    try {
      await post(`/batch-operations/${key}/${name}`);
      if (name === 'cancellation')
        tell({ text: 'Batch operation canceled. The remaining items are unchanged.' });
    } catch (error) {
      tell({ text: formatRejection(error) });
    }
    onChange();
  };
  const share = (count: number) => `width:${total === 0 ? 0 : (count / total) * 100}%`;
  return (
    <section class="running">
      <h1>
        <a href={toOperation(key)}>{formatOperation(operation)}</a>
      </h1>
      <p class="soft">
        {operation.actorId !== null && (
          <>
            Started by <UserName username={operation.actorId} /> ·{' '}
          </>
        )}
        {operation.startDate !== null && <Time date={operation.startDate} />}
      </p>
      {isUnfinished(operation) && (
        <div class="act">
          <WriteButton
            needs={NEEDS.controlBatch()}
            onClick={() => void control(isSuspended ? 'resumption' : 'suspension')}
          >
            {isSuspended ? 'Resume' : 'Suspend'}
          </WriteButton>
          <WriteButton needs={NEEDS.controlBatch()} onClick={() => void control('cancellation')}>
            Cancel operation
          </WriteButton>
        </div>
      )}
      <div
        class="bar"
        role="progressbar"
        aria-valuenow={done + failed}
        aria-valuemax={total}
        aria-label={formatOperation(operation)}
      >
        <span class="good" style={share(done)} />
        <span class="bad" style={share(failed)} />
      </div>
      <dl class="figures num">
        <Figure name={STATE_WORDS.completed} value={numberText(done)} />
        <Figure name={STATE_WORDS.failed} value={numberText(failed)} isBad={failed > 0} />
        {(isUnfinished(operation) || left > 0) && (
          <Figure
            name={isUnfinished(operation) ? STATE_WORDS.pending : 'Not processed'}
            value={numberText(left)}
          />
        )}
        {isSuspended || !isUnfinished(operation) ? (
          <Figure name="State" value={labelOf(STATE_LABELS, state)} />
        ) : (
          <Figure name="Time left" value={leftMs === undefined ? '–' : `about ${durationText(leftMs)}`} />
        )}
      </dl>
      {operation.errors.map(({ partitionId, message }) => (
        <p key={partitionId} class="message red">
          Partition {partitionId}: {message}
        </p>
      ))}
      {failed > 0 && <Failures operationKey={key} />}
      {failed > SHOWN_FAILURES && (
        <p class="failures-note soft">
          Showing the reasons for the first {numberText(SHOWN_FAILURES)} failures.
        </p>
      )}
    </section>
  );
}

function Figure({ name, value, isBad = false }: { name: string; value: string; isBad?: boolean }) {
  return (
    <div class={isBad ? 'red' : ''}>
      <dt>{name}</dt>
      <dd>{value}</dd>
    </div>
  );
}

/** Lists the failed items grouped by reason. Each group links to its first instance as an example. */
function Failures({ operationKey }: { operationKey: string }) {
  const items =
    useQuery(operationKey, (signal) => failedItems(operationKey, signal), anyChange).value?.items ?? [];
  const groups = Map.groupBy(items, ({ errorMessage }) =>
    formatFailure(errorMessage ?? 'Unknown reason').replace(/\d{16,}/g, '…'),
  );
  return (
    <ListTable class="failures" headings={[['Failed', 'r'], 'Reason', ['Example', 'wide-only']]}>
      {[...groups].map(([reason, group]) => (
        <tr key={reason}>
          <td class="r num">{numberText(group.length)}</td>
          <td class="wraps">{reason}</td>
          <td class="wide-only">
            {group.slice(0, 1).map(({ processInstanceKey }) => (
              <InstanceLink key={processInstanceKey} instanceKey={processInstanceKey} />
            ))}
          </td>
        </tr>
      ))}
    </ListTable>
  );
}

function failedItems(
  batchOperationKey: string,
  signal: AbortSignal,
): Promise<SearchPage<BatchOperationItem>> {
  const filter = { batchOperationKey, state: 'FAILED' };
  return post('/batch-operation-items/search', { filter, page: { limit: SHOWN_FAILURES } }, signal);
}
