// `caught error()` can carry a masked value from a called instance into a variable of its caller.
import { DEFAULT_TENANT_ID, keyFromText } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { Scenario } from '@grevy/test-support/read-model/scenario';

const modelWith = (source: string) => `
process caller
  start: startEvent
  call: callActivity calls=called
  caught: boundaryEvent attachedTo=call error=* out.failure="=${source}"
  review: userTask native=true
  f1: start -> call
  f2: caught -> review`;

const CALLED = `
process called
  begin: startEvent out.iban='="DE0212"'
  failed: endEvent error='="Closed " + iban'
  g1: begin -> failed`;

it.each([
  ['caught error()', ['"DE0212"']],
  ['true', []],
])('knows the masked values that a mapping from %s can repeat', (source, expected) => {
  const scenario = new Scenario();
  scenario.deploy(CALLED, 'called.bpmn');
  scenario.deploy(modelWith(source));
  const query = { processInstanceKeys: [scenario.create('caller')], namePattern: '^iban$' };
  expect(scenario.ask('variable-values', query).flatMap(({ values }) => values)).toEqual(expected);

  const processInstanceKeys = [...query.processInstanceKeys, scenario.create('caller')];
  const ofBoth = scenario.ask('variable-values', { ...query, processInstanceKeys, onlyValues: true });
  expect(ofBoth.flatMap(({ values }) => values)).toEqual([...expected, ...expected]);
});

it('still knows them after a migration to a model without that mapping', () => {
  const scenario = new Scenario();
  const { engine } = scenario;
  scenario.deploy(CALLED, 'called.bpmn');
  scenario.deploy(modelWith('caught error()'));
  const key = scenario.create('caller');
  scenario.deploy(modelWith('true'));
  const { kind } = engine.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', keyFromText(key), {
    processInstanceKey: keyFromText(key),
    targetProcessDefinitionKey: engine.state.latestProcess('caller', DEFAULT_TENANT_ID).value
      .processDefinitionKey,
    mapsEqualIds: true,
  });

  expect(kind).toBe('accepted');
  expect(
    scenario.ask('variable-values', { processInstanceKeys: [key], namePattern: '^iban$' }),
  ).toMatchObject([{ values: ['"DE0212"'] }]);
});
