// The source of a restart says when its history cannot be relied on.
import { keyFromText } from '@grevy/protocol';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { expect, it } from 'vitest';

it.each([
  ['UPDATE processInstances SET since = 0', 'It was imported'],
  ["INSERT INTO trimmedInstances SELECT key, '[]' FROM processInstances", 'Its old history was removed'],
  ['INSERT INTO historyGaps SELECT 1, since + 1, 0, since + 2, 0, 0, 1 FROM processInstances', 'has a gap'],
  ['UPDATE processInstances SET isOutcomeUnknown = 1', 'has a gap'],
  ['DELETE FROM instanceTerminations', 'when its cancellation began'],
])('names the gap after %s', (damage, gap) => {
  const scenario = new Scenario();
  scenario.deploy(
    modelToXml('process order\n start: startEvent\n pay: serviceTask type=pay\n f: start -> pay'),
  );
  const processInstanceKey = scenario.create('order');
  scenario.engine.send('PROCESS_INSTANCE', 'CANCEL', keyFromText(processInstanceKey), {});
  const source = () => scenario.ask('restart-source', { processInstanceKey, from: 'CANCELLATION' })[0];
  expect(source()).toMatchObject({ gap: null, elements: [{ type: 'PROCESS' }, { elementId: 'pay' }] });

  scenario.database.exec(damage);

  expect(source().gap).toContain(gap);
});
