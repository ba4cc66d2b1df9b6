// A removed caller leaves only the values that its called instances repeat, and only for as long as those are kept.
import { expect, it } from 'vitest';
import { keyFromText } from '@grevy/protocol';
import { field, Scenario } from '@grevy/test-support/read-model/scenario';
import { removeInstances } from '../src/retention/remove-instances.js';

function withRemovedCaller() {
  const scenario = new Scenario();
  scenario.deploy(`
process caller
  start: startEvent
  call: callActivity calls=called propagateAllParentVariables=false in.note='="Pay " + payee.iban'
  f1: start -> call
process called
  begin: startEvent`);
  const caller = scenario.create('caller', '{"payee":{"iban":"DE0212","name":"Souza"}}');
  const called = scenario.search('process-instances', field('processDefinitionId', 'called')).items[0]
    .processInstanceKey;
  const remove = (key) => {
    removeInstances(scenario.projection.tables, [keyFromText(key)]);
    scenario.projection.write();
  };
  remove(caller);
  // The values of several instances are first tried in one read.
  const processInstanceKeys = [called, scenario.create('called')];
  const maskedValues = () =>
    scenario.ask('variable-values', { processInstanceKeys, onlyValues: true, namePattern: '^iban$' })[0]
      .values;
  return { database: scenario.database, maskedValues, removeCalled: () => remove(called) };
}

it('keeps the repeated values until the called instance is removed', () => {
  const { database, maskedValues, removeCalled } = withRemovedCaller();
  const kept = () => JSON.stringify(database.prepare('SELECT * FROM removedCallers').all());
  expect(maskedValues()).toEqual(['"DE0212"']);
  expect(kept()).not.toContain('Souza');
  removeCalled();
  expect(kept()).toBe('[]');
});

it('masks all that a caller has passed if an older release has removed it', () => {
  const { database, maskedValues } = withRemovedCaller();
  database.exec('DELETE FROM removedCallers');
  expect(maskedValues()).toEqual(['"Pay DE0212"']);
});
