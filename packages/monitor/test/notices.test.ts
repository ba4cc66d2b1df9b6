// How long a notice stays.
import { pass, renderHook, serve } from './mock-page.js';
import { expect, it, vi } from 'vitest';
import { startBatchOperation } from '../src/operations/start-batch-operation.js';
import { NoticeBar } from '../src/parts/notice.js';
import { sendPending, tell, useShown } from '../src/parts/stage.js';

vi.mock('../src/server/changes.js', () => ({ onChange: () => vi.fn(), lastHeardEvent: vi.fn() }));

/** Shows the current notice, and returns whether it is still there a minute later. */
async function staysLong() {
  const shown = await renderHook(useShown);
  const { notice } = shown.current;
  await renderHook(NoticeBar, { notice });
  if (notice.live) await renderHook(notice.live.type, notice.live.props);
  await pass(100);
  await pass(60_000);
  return shown.current.notice !== undefined;
}

it.each([
  ['ACTIVE', true],
  ['COMPLETED', false],
  ['SUSPENDED', false],
])('keeps the notice of a batch operation only while it is in progress: %s', async (state, stays) => {
  const counts = { operationsTotalCount: 2, operationsCompletedCount: 1, operationsFailedCount: 0 };
  serve(() => ({ batchOperationKey: '7', batchOperationType: 'RESOLVE_INCIDENT', state, ...counts }));
  tell(await startBatchOperation('/process-instances/incident-resolution', {}));
  expect(await staysLong()).toBe(stays);
});

it('keeps the notice of a confirmed action until the server has responded', async () => {
  tell({ text: 'Canceling 2 instances', held: () => new Promise(() => undefined) });
  sendPending();
  expect(await staysLong()).toBe(true);
});
