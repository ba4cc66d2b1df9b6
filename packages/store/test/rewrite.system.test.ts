// A rewrite leaves only the current entries in the file of a checkpoint (ADR 278).
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findMarkers, newMarker } from '@grevy/test-support/server/file-search';
import { CheckpointStore } from '../src/checkpoint-store.js';
import { temporaryDirectory } from './temporary-directory.js';

const OPTIONS = { requireSpace: async () => undefined, syncDirectory: async () => undefined };
const [key, value] = [newMarker(), newMarker()];
const numbers = Array.from({ length: 1_000 }, (_, index) => index);
const kept = numbers.map((number) => ({ key: `${number}`, bytes: Buffer.alloc(number * 10, 'k') }));
const deleted = numbers.map((number) => ({ key: `${number}-${key}`, bytes: Buffer.from(value) }));

async function commit(store: CheckpointStore, changes): Promise<void> {
  const writer = store.begin();
  await writer.write('table', changes);
  await writer.commit(store.position + 1, new Uint8Array());
}

function opened(root: string): CheckpointStore {
  const store = CheckpointStore.open(join(root, 'state'));
  onTestFinished(() => store.close());
  return store;
}

async function afterDeletions() {
  const root = temporaryDirectory();
  const store = opened(root);
  await commit(store, [...kept, ...deleted]);
  await commit(
    store,
    deleted.map((each) => ({ key: each.key, bytes: undefined })),
  );
  return { root, store };
}

test('deleted keys and values leave the file, which stays readable and writable', async () => {
  const { root, store } = await afterDeletions();
  expect(findMarkers(root, { key, value })).toHaveLength(2);

  await store.rewrite(OPTIONS);

  expect(findMarkers(root, { key, value })).toEqual([]);
  expect(store.read('table', '7')).toEqual(kept[7].bytes);
  await commit(store, [{ key: 'new', bytes: Buffer.from('new') }]);
  await store.close();
  expect([...opened(root).scan('table')]).toHaveLength(kept.length + 1);
});

test('a checkpoint that is committed after the copy is not replaced by it', async () => {
  const { root, store } = await afterDeletions();

  await expect(store.rewrite({ ...OPTIONS, syncDirectory: () => commit(store, []) })).rejects.toThrow(
    'interrupted',
  );

  expect(store.position).toBe(3);
  expect(readdirSync(root)).toEqual(['state']);
});

test('nothing is committed to a file whose name is not durable', async () => {
  const { store } = await afterDeletions();
  let syncs = 0;
  const syncDirectory = () => (++syncs > 1 ? Promise.reject(new Error('EIO')) : Promise.resolve());

  await expect(store.rewrite({ ...OPTIONS, syncDirectory })).rejects.toThrow('EIO');

  await expect(commit(store, [])).rejects.toThrow('EIO');
});

test('a rewrite does not take the reserved disk space', async () => {
  const { store } = await afterDeletions();

  const requireSpace = (_directory, bytes) => Promise.reject(new Error(`no space for ${bytes}`));

  await expect(store.rewrite({ ...OPTIONS, requireSpace })).rejects.toThrow(
    `no space for ${store.usedBytes}`,
  );
  expect(store.usedBytes).toBeGreaterThan(0);
  expect(store.usedBytes).toBeLessThan(store.sizeBytes);
});
