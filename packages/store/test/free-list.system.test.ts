// Without `seedFreeList`, LMDB kills the process in this test.
import { join } from 'node:path';
import { CheckpointStore } from '@grevy/store';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { expect, test } from 'vitest';

async function overwriteAll(store: CheckpointStore, position: number) {
  const next = store.begin();
  const bytes = Buffer.alloc(5000, position);
  await next.write(
    'values',
    Array.from({ length: 1000 }, (_, key) => ({ key, bytes })),
  );
  await next.commit(position, new Uint8Array());
}

test('the first checkpoint after a snapshot or a restore may change many pages', async () => {
  const directory = directoryWith();
  const source = CheckpointStore.open(join(directory, 'source'));
  for (const position of [1, 2, 3]) await overwriteAll(source, position);
  await source.backup(join(directory, 'copy'));
  await source.close();

  const copy = CheckpointStore.open(join(directory, 'copy'));
  for (const position of [4, 5, 6]) await overwriteAll(copy, position);

  expect([...copy.scan('values')].map(([, bytes]) => bytes[0])).toEqual(Array(1000).fill(6));
  await copy.close();
});
