import { NO_KEY } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { MAX_CACHED_VALUE_LENGTH } from '../src/limits.js';
import { Scenario } from '@grevy/test-support/read-model/scenario';

const MODEL = `
process order
  start: startEvent
  charge: serviceTask type=charge
  f1: start -> charge
`;

it('keeps no long value in memory, and still has its former value when it changes', () => {
  const scenario = new Scenario();
  scenario.deploy(MODEL);
  const [first, second] = ['a', 'b'].map((letter) => letter.repeat(MAX_CACHED_VALUE_LENGTH));
  scenario.create('order', JSON.stringify({ long: first, short: 1 }));
  const [long, short] = ['long', 'short'].map((name) =>
    scenario.engine.records.find(({ value }) => value.name === name),
  );
  // The variables come one by one, because the members of a document are never kept in memory.
  scenario.catchUp(scenario.engine.records);
  const { variables } = scenario.projection.tables;
  expect([variables.isCached(long.key), variables.isCached(short.key)]).toEqual([false, true]);

  const update = { scopeKey: long.value.scopeKey, variables: JSON.stringify({ long: second }) };
  scenario.engine.send('VARIABLE_DOCUMENT', 'UPDATE', NO_KEY, update);
  scenario.catchUp();

  const valueOf = (query) => JSON.parse(scenario.database.prepare(query).get(long.key).value);
  expect(valueOf('SELECT value FROM variables WHERE key = ?')).toBe(second);
  expect(valueOf('SELECT value FROM formerValues WHERE variable = ?')).toBe(first);
});
