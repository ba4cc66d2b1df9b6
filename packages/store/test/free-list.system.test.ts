// Without the workarounds of ADR 330, LMDB kills the process or fails a commit in these tests.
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

const randomNumbers = (seed: number) => (limit: number) => (seed = (seed * 48_271) % 0x7fffffff) % limit;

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
    const below = randomNumbers(seed);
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

/** The first seed that fails with `MDB_BAD_TXN` if LMDB retains its list between commits. */
const FIRST_SEED_WITH_READERS = 8;

test.each(SEEDS.map((seed) => seed - FIRST_SEED + FIRST_SEED_WITH_READERS))(
  'checkpoints succeed beside readers that last several of them (seed %i)',
  async (seed) => {
    const store = CheckpointStore.open(directoryWith());
    onTestFinished(() => store.close());
    const below = randomNumbers(seed * 7_919);
    const oneOf = (...choices: number[]) => choices[below(choices.length)];
    const entities = oneOf(15_000, 5_000, 40_000);
    const entitiesPerLargeOne = oneOf(0, 100, 300);
    const [usualChanges, manyChanges] = [oneOf(30, 100, 400), oneOf(400, 1_000, 3_000)];
    const readerCheckpoints = oneOf(4, 8, 15);
    const keepsKeys = below(3) === 0;
    const keys = Array.from({ length: entities }, (_, key) => key);
    let nextKey = entities;
    const small = (key: number) => ({ key, bytes: Buffer.alloc(200 + below(401)) });
    const written = (key: number) =>
      entitiesPerLargeOne > 0 && below(entitiesPerLargeOne) === 0
        ? { key, bytes: Buffer.alloc(3_000 + below(130_000)) }
        : small(key);
    const changeOne = () => {
      const index = below(entities);
      if (keepsKeys || below(2) === 0) return [written(keys[index])];
      return [{ key: keys[index], bytes: undefined }, written((keys[index] = nextKey++))];
    };
    const someChanges = () =>
      Array.from({ length: 1 + below(below(6) === 0 ? manyChanges : usualChanges) }, changeOne).flat();

    let reader;
    for (let position = 1; position <= 150; position++) {
      if (reader?.until <= position) reader = void reader.pin.release();
      if (reader === undefined && position > 1 && below(3) === 0)
        reader = { pin: store.pin(), until: position + 2 + below(readerCheckpoints) };
      const next = store.begin();
      await next.write('values', position === 1 ? keys.map(small) : someChanges());
      await next.commit(position, new Uint8Array());
    }

    expect([...store.scan('values')].map(([key]) => key)).toEqual(keys.sort((a, b) => a - b));
    // The readers keep the pages of up to 16 checkpoints.
    expect(store.sizeBytes).toBeLessThan(8 * store.usedBytes);
  },
);
