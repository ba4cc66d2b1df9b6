// `caught error()` can carry a masked value from a called instance into a variable of its caller.
import { expect, it } from 'vitest';
import { Scenario } from '@grevy/test-support/read-model/scenario';

it.each([
  ['caught error()', ['"DE0212"']],
  ['true', []],
])('knows the masked values that a mapping from %s can repeat', (source, expected) => {
  const scenario = new Scenario();
  scenario.deploy(`
process caller
  start: startEvent
  call: callActivity calls=called
  caught: boundaryEvent attachedTo=call error=* out.failure="=${source}"
  f1: start -> call
process called
  begin: startEvent out.iban='="DE0212"'
  failed: endEvent error='="Closed " + iban'
  g1: begin -> failed`);
  const query = { processInstanceKeys: [scenario.create('caller')], namePattern: '^iban$' };
  expect(scenario.ask('variable-values', query).flatMap(({ values }) => values)).toEqual(expected);

  const processInstanceKeys = [...query.processInstanceKeys, scenario.create('caller')];
  const ofBoth = scenario.ask('variable-values', { ...query, processInstanceKeys, onlyValues: true });
  expect(ofBoth.flatMap(({ values }) => values)).toEqual([...expected, ...expected]);
});
