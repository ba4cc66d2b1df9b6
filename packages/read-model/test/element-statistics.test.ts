// The statistics of elements, for one process instance and for a definition.
import { type Key, keyFromText } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { Scenario } from '@grevy/test-support/read-model/scenario';

const retryLoop = (type: string) => `
process retry
  start: startEvent
  try: serviceTask type=${type}
  f1: start -> try
  f2: try -> again
  again: exclusiveGateway
  f3: again -> try
`;

function complete(scenario: Scenario, type: string): void {
  scenario.engine.send('JOB', 'COMPLETE', scenario.activate(type), {});
}

function latestDefinition(scenario: Scenario): string {
  return String(scenario.search('process-definitions').items.at(-1)?.['processDefinitionKey']);
}

it('has one item for an element that an instance has run in two versions', () => {
  const scenario = new Scenario();
  scenario.deploy(retryLoop('first'));
  const processInstanceKey = scenario.create('retry');
  complete(scenario, 'first');
  scenario.deploy(retryLoop('second'));
  const instance = keyFromText(processInstanceKey) as Key;
  scenario.engine.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', instance, {
    processInstanceKey: instance,
    targetProcessDefinitionKey: keyFromText(latestDefinition(scenario)),
    mappingInstructions: [{ sourceElementId: 'try', targetElementId: 'try' }],
  });
  complete(scenario, 'first');

  const items = scenario.ask('element-statistics', { of: { processInstanceKey } });

  expect(scenario.find('process-instances', processInstanceKey)?.['processDefinitionVersion']).toBe(2);
  expect(items.filter(({ elementId }) => elementId === 'try')).toEqual([
    { elementId: 'try', active: 1, completed: 2, canceled: 0, incidents: 0 },
  ]);
});
