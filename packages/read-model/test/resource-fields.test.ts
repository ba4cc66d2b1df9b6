// The compiler checks that an entity has the fields of its resource. This checks that the tables have their columns.
import { type Resource, type ResourceKind, RESOURCES } from '@grevy/api';
import { FULL_ACCESS } from '@grevy/protocol';
import { afterAll, expect, it } from 'vitest';
import { ENTITIES } from '../src/entities/entities.js';
import { openDatabase } from '../src/storage/open-database.js';
import { search } from '@grevy/test-support/read-model/search';

const database = openDatabase(':memory:');
afterAll(() => database.close());

it.each(Object.entries(RESOURCES) as [ResourceKind, Resource][])(
  'every field of %s can be read, filtered by and sorted by',
  (kind, { sortFields }) => {
    const entity = ENTITIES[kind];
    const filters = Object.keys({
      ...entity.fields,
      ...entity.hidden,
      ...entity.related,
      ...entity.lists,
    }).map((field) => {
      const comparison = entity.special?.[field]
        ? { operator: '$eq', value: '1' }
        : { operator: '$exists', value: true };
      return { kind: 'field', field, comparison } as const;
    });
    const sort = sortFields.map((field) => ({ field, order: 'ASC' }) as const);
    const page = { kind: 'offset', from: 0, limit: 1 } as const;
    const found = search(database, entity, { filter: { kind: 'any', filters }, sort, page }, FULL_ACCESS);
    expect(found.items).toEqual([]);
  },
);
