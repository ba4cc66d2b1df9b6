// Whatever the API names can be filtered and sorted by, with every operator; and pages put together are the whole list.
import { describe, expect, it } from 'vitest';
import { ENTITIES } from '../../packages/read-model/src/entities/entities.js';
import type { Comparison, EntityKind, Query } from '../../packages/read-model/src/query.js';
import { compared, EVERYTHING, Scenario } from '@grevy/test-support/read-model/scenario';

const MODEL = `
process order
  start: startEvent
  fork: parallelGateway
  charge: serviceTask type=charge header.currency=EUR
  approve: userTask assignee=ann
  wait: intermediateCatchEvent onMessage=paid correlationKey="=id"
  f1: start -> fork
  f2: fork -> charge
  f3: fork -> approve
  f4: fork -> wait
`;

function scenario(): Scenario {
  const scenario = new Scenario();
  scenario.deploy(MODEL);
  for (let i = 0; i < 5; i += 1) scenario.create('order', `{"id":"${i}","big":"${'x'.repeat(i * 3_000)}"}`);
  scenario.activate('charge');
  const key = scenario.activate('charge');
  scenario.engine.send('JOB', 'FAIL', key, { retries: 0, errorMessage: "no 'card' 4711" });
  scenario.engine.advance(1_000);
  scenario.create('order', '{"id":"late"}');
  return scenario;
}

const KINDS = Object.keys(ENTITIES) as EntityKind[];

describe.each(KINDS)('%s', (kind) => {
  const entity = ENTITIES[kind];
  // A special filter is a condition of its own, and takes no operators.
  const fields = Object.keys({
    ...entity.fields,
    ...entity.hidden,
    ...entity.related,
  }).filter((name) => entity.special?.[name] === undefined);

  it('can be filtered by every field with every operator', () => {
    const known = scenario();
    const [row = {}] = known.search(kind).items;
    for (const name of fields) {
      const shown = row[name];
      const value = typeof shown === 'object' || shown === undefined ? standInFor(name) : shown;
      const comparisons: Comparison[] = [
        { operator: '$exists', value: true },
        { operator: '$eq', value },
        { operator: '$neq', value },
        { operator: '$in', value: [value] },
        { operator: '$notIn', value: [value] },
        ...(typeof value === 'string' ? [{ operator: '$like', value: '*' } as const] : []),
      ];
      const counts = comparisons.map(
        (comparison) => known.search(kind, compared(name, comparison)).totalItems,
      );
      if (shown !== undefined && typeof shown !== 'object') {
        const all = known.search(kind).totalItems;
        const [, equal = 0, different = 0, within, without] = counts;
        expect({ name, equal: equal > 0, sum: equal + different, within, without }).toEqual({
          name,
          equal: true,
          sum: all,
          within: equal,
          without: different,
        });
      }
    }
  });

  it('is the same list in pages, forwards and backwards, by every field', () => {
    const known = scenario();
    const { items: all } = known.search(kind);
    const sortable = Object.keys(entity.fields);
    for (const order of ['ASC', 'DESC'] as const) {
      for (const name of sortable) {
        const sort = [{ field: name, order }];
        const whole = known.search(kind, EVERYTHING, { sort }).items;
        expect(whole).toHaveLength(all.length);
        expect(inPages(known, kind, sort, 'after')).toEqual(whole);
        expect(inPages(known, kind, sort, 'before')).toEqual(whole);
      }
    }
  });
});

/** A value that the field may have, for rows that have none. */
function standInFor(name: string): string | boolean {
  if (/^(is|has|afterNonGlobal)/.test(name)) return true;
  if (/(Date|Time|deadline)$/.test(name)) return '2026-12-18T22:24:44.123Z';
  return '1';
}

/** The list put together from pages of two. */
function inPages(scenario: Scenario, kind: EntityKind, sort: Query['sort'], direction: 'after' | 'before') {
  const first = scenario.search(kind, EVERYTHING, { sort, page: { kind: 'offset', from: 0, limit: 2 } });
  if (direction === 'after') {
    const rows = [...first.items];
    for (let page = first; page.endCursor !== null;) {
      page = scenario.search(kind, EVERYTHING, {
        sort,
        page: { kind: 'after', cursor: page.endCursor, limit: 2 },
      });
      rows.push(...page.items);
    }
    return rows;
  }
  const last = scenario.search(kind, EVERYTHING, { sort }).items.length;
  if (last === 0) return [];
  const end = scenario.search(kind, EVERYTHING, { sort, page: { kind: 'offset', from: last - 1, limit: 1 } });
  const rows = [...end.items];
  for (let page = end; page.startCursor !== null;) {
    page = scenario.search(kind, EVERYTHING, {
      sort,
      page: { kind: 'before', cursor: page.startCursor, limit: 2 },
    });
    rows.unshift(...page.items);
  }
  return rows;
}
