// Without the precautions of `free-list.ts`, LMDB kills the process or fails a commit in these tests.
import { join } from 'node:path';
import { CheckpointStore } from '@grevy/store';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { expect, onTestFinished, test } from 'vitest';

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

/** The first seed whose 19th checkpoint fails without the precautions. `GREVY_RANDOM_RUNS` adds the next seeds. */
const FIRST_SEED = 25;
const SEEDS = Array.from(
  { length: Number(process.env['GREVY_RANDOM_RUNS'] ?? 1) },
  (_, run) => FIRST_SEED + run,
);
const [ENTITIES, CHECKPOINTS] = [15_000, 25];

test.each(SEEDS.flatMap((seed) => [false, true].map((isForgetting) => ({ seed, isForgetting }))))(
  'ordinary checkpoints succeed, and reuse their pages (seed $seed, forgetting the list: $isForgetting)',
  async ({ seed, isForgetting }) => {
    const store = CheckpointStore.open(directoryWith());
    onTestFinished(() => store.close());
    const below = (limit: number) => (seed = (seed * 48_271) % 0x7fffffff) % limit;
    const keys = Array.from({ length: ENTITIES }, (_, key) => key);
    let nextKey = ENTITIES;
    const written = (key: number) => ({ key, bytes: Buffer.alloc(200 + below(401)) });
    const changeOne = () => {
      const index = below(ENTITIES);
      if (below(2) === 0) return [written(keys[index])];
      return [{ key: keys[index], bytes: undefined }, written((keys[index] = nextKey++))];
    };

    for (let position = 1; position <= CHECKPOINTS; position++) {
      const changes =
        position === 1 ? keys.map(written) : Array.from({ length: 100 + below(301) }, changeOne).flat();
      const next = store.begin();
      await next.write('values', changes);
      await next.commit(position, new Uint8Array());
      // LMDB forgets its list of free pages at an abort, as it does when the file is mapped anew.
      if (isForgetting) await store.begin().abort();
    }

    expect([...store.scan('values')].map(([key]) => key)).toEqual(keys.sort((a, b) => a - b));
    expect(store.sizeBytes).toBeLessThan(1.5 * store.usedBytes);
  },
);
