// The read model follows an output collection that the log has item by item (ADR 244).
import { expect, it, onTestFinished } from 'vitest';
import { completeItems, startLongLoop } from '@grevy/test-support/engine/long-loop';
import { MAX_INLINE_VALUE_LENGTH } from '../src/limits.js';
import { Projection } from '../src/projection/projection.js';
import { WHOLE_VALUE } from '../src/search/variable-value.js';
import { openDatabase } from '../src/storage/open-database.js';

it('has the whole value after every step, across restarts, and writes one row for an item', () => {
  const database = openDatabase(':memory:');
  onTestFinished(() => database.close());
  const driver = startLongLoop(130);
  let projection = new Projection(database, 1);
  const results = () => [...driver.state.variables.entries()].find(([, { name }]) => name === 'results')[1];
  const { key, scopeKey } = results();
  const itemRows = () => database.prepare('SELECT count(*) AS n FROM listItems').get().n;
  function expectInStep(): void {
    for (const record of driver.records) projection.apply(record);
    projection.write();
    const row = database
      .prepare(`SELECT value, ${WHOLE_VALUE} AS whole FROM variables WHERE key = ?`)
      .get(key);
    const { value } = results();
    expect({ ...row }).toEqual({ value: value.slice(0, MAX_INLINE_VALUE_LENGTH), whole: value });
  }

  for (let step = 0; step < 11; step += 1) {
    completeItems(driver, 10);
    expectInStep();
    if (step % 3 === 0) projection = new Projection(database, 1);
  }
  expect(itemRows()).toBe(130);
  expect(database.prepare('SELECT count(*) AS n FROM formerValues WHERE variable = ?').get(key).n).toBe(110);

  const variables = JSON.stringify({ results: Array(130).fill('x'.repeat(100)) });
  driver.send('VARIABLE_DOCUMENT', 'UPDATE', -1, { scopeKey, updateSemantics: 'LOCAL', variables });
  expectInStep();
  expect(itemRows()).toBe(0);

  completeItems(driver, 3);
  expectInStep();
});

it('invents no list from an item after a gap in the history has lost the list', { tags: 'long' }, () => {
  const database = openDatabase(':memory:');
  onTestFinished(() => database.close());
  const driver = startLongLoop(130);
  const project = () => {
    const projection = new Projection(database, 1);
    for (const record of driver.records) projection.apply(record);
    projection.write();
  };
  const [, { key }] = [...driver.state.variables.entries()].find(([, { name }]) => name === 'results');
  completeItems(driver, 100);
  project();
  database.exec(`DELETE FROM variables WHERE key = ${key}; DELETE FROM largeValues; DELETE FROM listItems`);

  completeItems(driver, 1);
  project();

  expect(driver.records.findLast((record) => record.key === key).intent).toBe('ITEM_UPDATED');
  expect(
    database.prepare('SELECT 1 FROM variables WHERE key = ? UNION ALL SELECT 1 FROM listItems').all(key),
  ).toEqual([]);
});
