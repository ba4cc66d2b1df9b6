// Equal changes are counted as one group, also across pages and partitions, and a result says where reading has stopped.
// @module-tag long
import { FULL_ACCESS } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { GROUPED_CHANGES_PER_READ, MAX_GROUPED_CHANGES } from '../src/limits.js';
import { openDatabase } from '../src/storage/open-database.js';
import { Case, JOB } from './support/case.js';
import { masking, mergedOf, StoredReadModel } from './support/stored-read-model.js';

const MINUTE = 60_000;

/** Each entry is the time of a cancellation. Its instance has the partition as its key. */
function canceledAt(partitionId: number, times: readonly number[]) {
  const database = openDatabase(':memory:');
  database
    .prepare(
      `INSERT INTO commands (partition, position, sentMs, valueType, intent, instance, result)
      SELECT ?1, key + 1, value, 'PROCESS_INSTANCE', 'CANCEL', ?1, 1 FROM json_each(?2)`,
    )
    .run(partitionId, JSON.stringify(times));
  return new StoredReadModel(database);
}

async function groupsOf(readModel, limit: number) {
  const { groups, unreadMs } = await readModel.ask(
    'audit-groups',
    { source: 'commands', limit },
    FULL_ACCESS,
  );
  return [
    groups.map(({ count, oldestMs, newestMs, command }) => [count, oldestMs, newestMs, command?.partitionId]),
    unreadMs,
  ];
}

it('joins the changes of several partitions, and is complete only as far as each of them was read', async () => {
  const shards = [canceledAt(1, [1, MINUTE, 2 * MINUTE]), canceledAt(2, [MINUTE + 5, 2 * MINUTE + 5])];
  const [newest, second] = [2, 1].map((n) => [2, n * MINUTE, n * MINUTE + 5, 2]);

  expect(await groupsOf(mergedOf(shards), 1)).toEqual([[newest], MINUTE + 5]);
  expect(await groupsOf(mergedOf(shards), 2)).toEqual([[newest, second], 1]);
  expect(await groupsOf(mergedOf(shards), 3)).toEqual([[newest, second, [1, 1, 1, 1]], null]);
});

it.each([
  [2 * GROUPED_CHANGES_PER_READ + 1, 2 * GROUPED_CHANGES_PER_READ + 1, null],
  [MAX_GROUPED_CHANGES + 1, MAX_GROUPED_CHANGES, 7],
])('counts %i changes of the same moment as %i', async (count, counted, unreadMs) => {
  expect(await groupsOf(canceledAt(1, Array(count).fill(7)), 1)).toEqual([[[counted, 7, 7, 1]], unreadMs]);
});

it('masks the reason of a rejection with the values of its instance', async () => {
  const instance = new Case([JOB], { iban: 'DE0212' }).command('PROCESS_INSTANCE', 'CANCEL');
  instance.edit(
    "UPDATE commands SET rejectionType = 'INVALID_STATE', rejectionReason = 'Not for DE0212' WHERE instance IS NOT NULL",
  );
  const query = { source: 'commands', processDefinitionId: 'p', limit: 9 };
  const { groups } = await new StoredReadModel(instance.database).ask('audit-groups', query, masking('iban'));
  expect(groups).toMatchObject([
    { count: 1, command: { intent: 'CANCEL', rejectionReason: 'Not for (hidden)' } },
  ]);
});
