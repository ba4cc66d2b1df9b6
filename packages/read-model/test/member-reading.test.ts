// Searches read only the members that they need, and count those that they pass.
import { FULL_ACCESS, makeKey } from '@grevy/protocol';
import { compared, field } from '@grevy/test-support/read-model/scenario';
import { search } from '@grevy/test-support/read-model/search';
import { afterAll, expect, it } from 'vitest';
import { ENTITIES } from '../src/entities/entities.js';
import { Projection } from '../src/projection/projection.js';
import { variablesLike } from '../src/search/variable-filters.js';
import { withinRows } from '../src/storage/long-search.js';
import { openDatabase } from '../src/storage/open-database.js';
import { selectFirstOwners, selectMembersByValue } from '../src/storage/variables/relations.js';

const database = openDatabase(':memory:');
afterAll(() => database.close());

/** Each of two partitions has 50 blocks and some later documents. Every second instance has the value "even". */
const evenInstances = [1, 2].flatMap((partitionId) => {
  const projection = new Projection(database, partitionId);
  const { documents, names } = projection.tables;
  documents.sizes = { membersPerBlock: 100, pageLength: 100 };
  return Array.from({ length: 5_030 }, (_, index) => {
    const instance = makeKey(partitionId, 10 * index + 10);
    const members = { names: [names.idOf('a')], texts: [index % 2 === 0 ? '"even"' : `"odd-${index}"`] };
    documents.add({ key: instance + 1, instance, changedMs: 0, since: index, actor: null, ...members });
    if (index % 10 === 9) projection.write();
    return instance;
  }).filter((_, index) => index % 2 === 0);
});

const like = (operator: string, value: string) =>
  variablesLike(database, { kind: 'variable', name: 'a', comparison: { operator, value } });
const rowsOf = ({ sql, parameters }) => database.prepare(sql).all(...parameters);

it.for(['ASC', 'DESC'] as const)(
  'finds the first owners of a frequent value in few blocks, in the order %s',
  (direction) => {
    const sign = direction === 'ASC' ? 1 : -1;
    const first = (keys: number[]) => keys.toSorted((one, other) => sign * (one - other)).slice(0, 60);
    const bounds = [
      0,
      ...[1, 2].flatMap((id) => [5, 1_000, 1_010, 25_015, 50_100].map((n) => makeKey(id, n))),
      2 ** 53 - 1,
    ];
    for (const lowest of bounds) {
      for (const highest of bounds) {
        const owners = selectFirstOwners(like('$eq', '"even"'), [lowest, highest], direction, 60);
        const found = withinRows(50, () => rowsOf(owners))?.map(({ instance }) => instance);
        expect(found && first(found), `${lowest} to ${highest}`).toEqual(
          first(evenInstances.filter((key) => key >= lowest && key <= highest)),
        );
      }
    }
  },
);

it.for(['ASC', 'DESC'])(
  'reads few blocks for a page of variables with a frequent value, in the order %s',
  (order) => {
    const filter = {
      kind: 'all',
      filters: [field('name', 'a'), compared('value', { operator: '$eq', value: '"even"' })],
    };
    const query = {
      filter,
      sort: [{ field: 'variableKey', order }],
      page: { kind: 'offset', from: 0, limit: 5 },
      maxTotal: 10,
    };
    expect(
      withinRows(2_000, () => search(database, ENTITIES.variables, query, FULL_ACCESS))?.items,
    ).toHaveLength(5);
  },
);

it('counts the entries that a pattern passes, although none matches', () => {
  const members = selectMembersByValue('key', like('$like', '*none*'));
  expect(withinRows(50, () => rowsOf(members))).toBeUndefined();
  expect(withinRows(500, () => rowsOf(members))).toEqual([]);
});
