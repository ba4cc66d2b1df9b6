// A total above the cap is counted in the background only for a search that is repeated.
import { FULL_ACCESS } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { field } from '@grevy/test-support/read-model/scenario';
import { expect, it, onTestFinished, vi } from 'vitest';
import { MAX_WAITING_COUNT_BYTES, MAX_WAITING_COUNTS } from '../src/limits.js';
import { DEFAULT_RETENTION } from '../src/start-read-model.js';
import { RemoteReadModel } from '../src/thread/remote-read-model.js';

function cappedReadModel() {
  const count = vi.fn(async () => 12_345);
  const ask = async () => ({ rows: '[]', totalItems: 10_000, hasMoreTotalItems: true });
  const readModel = new RemoteReadModel(
    'totals',
    { ask, count, close() {} },
    new VirtualRuntime(),
    () => DEFAULT_RETENTION,
  );
  onTestFinished(() => readModel.close());
  const query = {
    filter: { kind: 'all', filters: [] },
    sort: [],
    page: { kind: 'offset', from: 0, limit: 1 },
  };
  const total = async (more = {}) =>
    (await readModel.search('jobs', { ...query, ...more }, FULL_ACCESS)).totalItems;
  return { count, total };
}

it('counts from the second search on, and then shows the exact total', async () => {
  const { count, total } = cappedReadModel();
  expect([await total(), count.mock.calls.length]).toEqual([10_000, 0]);
  expect([await total(), count.mock.calls.length]).toEqual([10_000, 1]);
  await expect.poll(() => total()).toBe(12_345);
});

it('never counts for a caller that only shows the total', async () => {
  const { count, total } = cappedReadModel();
  for (let round = 0; round < 3; round += 1) await total({ isTotalOptional: true });
  expect(count).not.toHaveBeenCalled();
});

it('lets a search wait for one count only, and only a limited number of searches', async () => {
  const { count, total } = cappedReadModel();
  count.mockReturnValue(new Promise(() => {}));
  const repeat = async (worker: string) => {
    for (let round = 0; round < 3; round += 1) await total({ filter: field('worker', worker) });
  };
  await repeat('first');
  expect(count).toHaveBeenCalledOnce();
  for (let n = 0; n < MAX_WAITING_COUNTS; n += 1) await repeat(`w${n}`);
  expect(count).toHaveBeenCalledTimes(MAX_WAITING_COUNTS);
});

it('lets only one huge filter of a caller wait for a count', { tags: 'long' }, async () => {
  const { count, total } = cappedReadModel();
  count.mockReturnValue(new Promise(() => {}));
  for (const letter of 'aabb')
    await total({ filter: field('worker', letter.repeat(MAX_WAITING_COUNT_BYTES / 2)) });
  expect(count).toHaveBeenCalledOnce();
});
