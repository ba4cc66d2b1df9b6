// Filters that name the state several times, inside and outside of an OR, which SQLite's planner can fail to compile.
import { compared, field, Scenario } from '@grevy/test-support/read-model/scenario';
import { keyFromText } from '@grevy/protocol';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { Filter, Row } from '../src/query.js';
import { withoutMultiIndexOr } from '../src/storage/planner-error.js';

const STATES = ['ACTIVE', 'COMPLETED', 'TERMINATED'];

function instancesInEveryState(): Scenario {
  const scenario = new Scenario();
  for (const id of ['order', 'claim']) {
    scenario.deploy(`process ${id}\n  start: startEvent\n  work: serviceTask type=${id}\n  f: start -> work`);
    const [, canceled] = STATES.map(() => scenario.create(id));
    scenario.engine.send('JOB', 'COMPLETE', scenario.activate(id), {});
    scenario.engine.send('PROCESS_INSTANCE', 'CANCEL', keyFromText(canceled), {});
  }
  return scenario;
}

function matches(row: Row, filter: Filter): boolean {
  if (filter.kind === 'all') return filter.filters.every((each) => matches(row, each));
  if (filter.kind === 'any') return filter.filters.some((each) => matches(row, each));
  const { operator, value } = filter.comparison;
  return [value].flat().includes(row[filter.field]) === (operator !== '$neq');
}

it.each([
  ['process-instances', 'processDefinitionId', ['order', 'claim']],
  ['element-instances', 'elementId', ['start', 'work']],
])('finds %s by any combination of states and %s', { tags: 'long' }, async (kind, name, values) => {
  const scenario = instancesInEveryState();
  const rows = scenario.search(kind).items;
  const comparison = fc.constantFrom(
    ...values.map((value) => field(name, value)),
    compared(name, { operator: '$in', value: values }),
    ...STATES.flatMap((value) => [field('state', value), compared('state', { operator: '$neq', value })]),
    compared('state', { operator: '$in', value: ['ACTIVE', 'TERMINATED'] }),
  );
  const group = (kind, part) =>
    fc.array(part, { minLength: 1, maxLength: 3 }).map((filters) => ({ kind, filters }));
  const filters = group('all', fc.oneof(comparison, group('any', group('all', comparison))));

  expect(new Set(rows.map(({ state }) => state))).toEqual(new Set(STATES));
  for (const filter of await fc.sample(filters, { numRuns: 500, seed: 1 })) {
    const expected = rows.filter((row) => matches(row, filter));
    expect(scenario.search(kind, filter).items, JSON.stringify(filter)).toEqual(expected);
  }
});

it('leaves the literals and the other keywords of a statement unchanged', () => {
  expect(withoutMultiIndexOr(`a = 'x OR ''y''' OR "OR" ORDER BY a`)).toBe(
    `a = 'x OR ''y''' OR +0 OR "OR" ORDER BY a`,
  );
});
