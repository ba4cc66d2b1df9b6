// The stores of a broker take turns on one writer thread, and no checkpoint stops another (ADR 4).
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { CheckpointStore, CheckpointWriteError } from '@grevy/store';
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import type { Worker } from 'node:worker_threads';
import { expect, onTestFinished, test, vi } from 'vitest';
import { temporaryDirectory } from './temporary-directory.js';

const NO_METADATA = new Uint8Array();

/** `threads` has the running threads that were started since the call. */
function openStores(count: number) {
  const threads = new Set<Worker>();
  const onWorker = (worker: Worker) => {
    threads.add(worker);
    worker.on('exit', () => threads.delete(worker));
  };
  process.on('worker', onWorker);
  const stores = Array.from({ length: count }, () => CheckpointStore.open(temporaryDirectory()));
  const close = () => Promise.all(stores.splice(0).map((store) => store.close()));
  onTestFinished(async () => {
    process.off('worker', onWorker);
    await close();
  });
  return { stores, threads, close };
}

async function begin(store: CheckpointStore, value: string | Uint8Array) {
  const next = store.begin();
  await next.write('things', [{ key: 1, bytes: Buffer.from(value) }]);
  return next;
}

const commit = async (store: CheckpointStore, value: string) =>
  (await begin(store, value)).commit(store.position + 1, NO_METADATA);

const valueOf = (store: CheckpointStore) => String(store.read('things', 1));

test('twelve stores take turns on one thread, which exits with the last store', async () => {
  const { stores, threads, close } = openStores(12);
  // No checkpoint waits for long, however slow the machine is.
  const after = vi.spyOn(SYSTEM_RUNTIME, 'after').mockReturnValue({ cancel: () => undefined });
  onTestFinished(() => after.mockRestore());

  await Promise.all(stores.map((store, index) => commit(store, `value ${index}`)));

  expect(stores.map(valueOf)).toEqual(stores.map((_, index) => `value ${index}`));
  await stores.pop().close();
  await commit(stores[0], 'later');
  expect(threads.size).toBe(1);
  await close();
  expect(threads.size).toBe(0);
});

test('a checkpoint that fails or is aborted leaves the open checkpoint of another store intact', async () => {
  const { stores, threads } = openStores(3);
  const [good, failing, aborted] = await Promise.all(stores.map((store) => begin(store, 'first')));

  await failing.write('', []);
  await expect(failing.commit(1, NO_METADATA)).rejects.toThrow(CheckpointWriteError);
  await aborted.abort();
  await good.commit(1, NO_METADATA);

  expect(stores.map(({ position }) => position)).toEqual([1, 0, 0]);
  await commit(stores[1], 'second');
  expect([valueOf(stores[0]), valueOf(stores[1])]).toEqual(['first', 'second']);
  await expect.poll(() => threads.size).toBe(1);
});

test('checkpoints beside one that does not end get a second thread, and one thread is left afterwards', async () => {
  const { stores, threads } = openStores(3);
  const endless = await begin(stores[0], 'open');

  await commit(stores[1], 'small');
  await commit(stores[2], 'small');
  expect(threads.size).toBe(2);
  await endless.commit(1, NO_METADATA);

  await expect.poll(() => threads.size).toBe(1);
  await commit(stores[0], 'small');
  expect(stores.map(valueOf)).toEqual(['small', 'small', 'small']);
});

test('a thread that has died is replaced', async () => {
  const { stores, threads } = openStores(2);
  await commit(stores[0], 'old');

  const terminated = [...threads][0].terminate();
  const lost = await begin(stores[0], 'lost');
  await terminated;

  await expect(lost.commit(9, NO_METADATA)).rejects.toThrow(CheckpointWriteError);
  expect(valueOf(stores[0])).toBe('old');
  for (const store of stores) await commit(store, 'new');
  expect(stores.map(valueOf)).toEqual(['new', 'new']);
});

test.each(['main', 'worker'])('a process can exit in the middle of a checkpoint of a %s thread', (thread) => {
  const script = join(import.meta.dirname, 'exit-during-checkpoint.mjs');

  const { status } = spawnSync(process.execPath, [script, temporaryDirectory(), thread], {
    timeout: 30_000,
    killSignal: 'SIGKILL',
  });

  expect(status).toBe(3);
});

test('a store that is closed during a commit waits for that commit', async () => {
  const { stores } = openStores(2);
  await commit(stores[0], 'keeps the thread');
  const store = stores.pop();
  const committed = (await begin(store, 'last')).commit(1, NO_METADATA);

  await store.close();

  expect(store.position).toBe(1);
  await committed;
});
