// What has been finished for long enough goes, with all that belongs to it, and the counters follow.
import { expect, it } from 'vitest';
import { BATCH_ITEMS_PER_CLEANUP } from '../src/limits.js';
import { removeExpired, type Retention } from '../src/retention/remove-expired.js';
import { Scenario } from './support/scenario.js';
import { wrongCounters } from './support/stored-truth.js';

const DAY_MS = 86_400_000;

const MODELS = [
  `
process order
  start: startEvent
  charge: serviceTask type=charge
  end: endEvent
  f1: start -> charge
  f2: charge -> end
`,
  `
process audit
  start: startEvent
  end: endEvent
  f1: start -> end
`,
  `
process parent
  start: startEvent
  call: callActivity calls=audit
  wait: serviceTask type=wait
  f1: start -> call
  f2: call -> wait
`,
];

function cleanUp(scenario: Scenario, retention: Retention): void {
  scenario.catchUp();
  while (removeExpired(scenario.projection, retention)) scenario.projection.write();
  scenario.projection.write();
}

function shown(scenario: Scenario): readonly unknown[] {
  return scenario.search('process-instances').items.map((row) => row['processDefinitionId']);
}

it('removes ended instances only, as long after their end as their process says', () => {
  // given a running instance, an ended one of a process, and one that a running instance has called
  const scenario = new Scenario();
  for (const [index, model] of MODELS.entries()) scenario.deploy(model, `${index}.bpmn`);
  scenario.create('order', '{"a":1}');
  scenario.create('audit', '{"a":1}');
  scenario.create('parent');
  // when nothing is old enough
  cleanUp(scenario, { afterEndMs: DAY_MS, ofProcess: {} });
  // then all are there
  expect(shown(scenario)).toEqual(['order', 'audit', 'parent', 'audit']);
  // when the time has passed, but not for this process
  scenario.engine.advance(2 * DAY_MS);
  scenario.create('order');
  cleanUp(scenario, { afterEndMs: DAY_MS, ofProcess: { audit: null } });
  expect(shown(scenario)).toHaveLength(5);
  // when it has passed for all
  cleanUp(scenario, { afterEndMs: DAY_MS, ofProcess: {} });
  // then only what runs is left, and what it has called
  expect(shown(scenario)).toEqual(['order', 'parent', 'audit', 'order']);
  expect(scenario.search('variables').totalItems).toBe(1);
  expect(wrongCounters(scenario.database)).toEqual([]);
});

it('keeps a called instance for as long as its root instance is kept', () => {
  const scenario = new Scenario();
  for (const [index, model] of MODELS.entries()) scenario.deploy(model, `${index}.bpmn`);
  scenario.create('parent');
  scenario.engine.advance(3 * DAY_MS);
  scenario.engine.send('JOB', 'COMPLETE', scenario.activate('wait'), {});
  cleanUp(scenario, { afterEndMs: DAY_MS, ofProcess: {} });
  expect(scenario.search('process-instances').items).toMatchObject([
    { state: 'COMPLETED' },
    { state: 'COMPLETED' },
  ]);

  scenario.engine.advance(2 * DAY_MS);
  scenario.create('order');
  cleanUp(scenario, { afterEndMs: DAY_MS, ofProcess: {} });
  expect(shown(scenario)).toEqual(['order']);
});

it('removes batch operations and their items once they have been over for long enough', () => {
  const scenario = new Scenario();
  scenario.deploy(MODELS[0] ?? '');
  scenario.catchUp();
  const nowMs = scenario.projection.recordTimeMs;
  const operation = scenario.database.prepare(
    `INSERT INTO batchOperations (key, batchOperationKey, type, state, plan, startedMs, endedMs, total, failed, completed)
     VALUES (?, ?, 'CANCEL_PROCESS_INSTANCE', 'COMPLETED', '{}', 0, ?, 0, 0, 0)`,
  );
  operation.run(1, 'old', nowMs - 2 * DAY_MS);
  operation.run(2, 'recent', nowMs);
  operation.run(3, 'running', null);
  const item = scenario.database.prepare(
    "INSERT INTO batchOperationItems (operation, itemKey, instance, state) VALUES (?, ?, 1, 'COMPLETED')",
  );
  for (let index = 0; index <= BATCH_ITEMS_PER_CLEANUP; index += 1) item.run(1, String(index));
  item.run(2, '0');

  cleanUp(scenario, { afterEndMs: DAY_MS, ofProcess: {} });
  expect(scenario.search('batch-operations').items.map((row) => row['batchOperationKey'])).toEqual([
    'recent',
    'running',
  ]);
  expect(scenario.search('batch-operation-items').items).toMatchObject([{ batchOperationKey: 'recent' }]);
});
