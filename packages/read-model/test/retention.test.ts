// What has been finished for long enough goes, with all that belongs to it, and the counters follow.
import { keyFromText } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { ROWS_PER_CLEANUP, USAGE_RETENTION_MS } from '../src/limits.js';
import { removeExpired, type Retention } from '../src/retention/remove-expired.js';
import { Cleanup } from '../src/retention/cleanup.js';
import { openDatabase } from '../src/storage/open-database.js';
import { TABLE_RULES } from '../src/entities/table-rules.js';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { Case, JOB } from './support/case.js';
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

function cleanUp(scenario: Scenario, retention: Retention, idleMs = 0): void {
  scenario.catchUp();
  const { projection } = scenario;
  while (removeExpired(projection, retention, projection.recordTimeMs + idleMs)) projection.write();
}

function shown(scenario: Scenario): readonly unknown[] {
  return scenario.search('process-instances').items.map((row) => row['processDefinitionId']);
}

it('removes ended instances only, as long after their end as their process says', { tags: 'long' }, () => {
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

it('keeps a called instance for as long as its root instance is kept', { tags: 'long' }, () => {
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

it(
  'removes batch operations and their items once they have been over for long enough',
  { tags: 'long' },
  () => {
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
    for (let index = 0; index <= ROWS_PER_CLEANUP; index += 1) item.run(1, String(index));
    item.run(2, '0');

    cleanUp(scenario, { afterEndMs: DAY_MS, ofProcess: {} });
    expect(scenario.search('batch-operations').items.map((row) => row['batchOperationKey'])).toEqual([
      'recent',
      'running',
    ]);
    expect(scenario.search('batch-operation-items').items).toMatchObject([{ batchOperationKey: 'recent' }]);
  },
);

tableTest([
  ['the default', { afterEndMs: DAY_MS, ofProcess: {} }, 30],
  ['their own retention', { afterEndMs: DAY_MS, ofProcess: {}, auditMs: 90 * DAY_MS }, 90],
  ['a longer retention of their process', { afterEndMs: DAY_MS, ofProcess: { audit: 400 * DAY_MS } }, 400],
])('keeps the audit entries of expired and deleted instances for %s', (_, retention, days) => {
  const scenario = new Scenario();
  for (const model of MODELS) scenario.deploy(model);
  const keys = ['order', 'audit', 'audit'].map((processId) => scenario.create(processId));
  const resourceKey = keyFromText(keys[2]);
  scenario.engine.send('HISTORY_DELETION', 'DELETE', -1, { resourceKey, resourceType: 'PROCESS_INSTANCE' });
  const auditedAfter = (idleDays: number) => {
    cleanUp(scenario, retention, idleDays * DAY_MS);
    return scenario.search('audit-logs').items.flatMap((entry) => entry['processInstanceKey'] ?? []);
  };

  expect(auditedAfter(days - 1)).toEqual([...keys, keys[2]]);
  expect(auditedAfter(days + 1)).toEqual([keys[0]]);
  expect(scenario.database.prepare('SELECT * FROM auditedInstances').all()).toEqual([]);
});

it('has a rule for every table, which removes its rows or says why they stay', () => {
  const database = openDatabase(':memory:');
  const tables = database.prepare("SELECT name FROM sqlite_master WHERE type = 'table'").all();
  expect(Object.keys(TABLE_RULES).sort()).toEqual(tables.map(({ name }) => name).sort());
  for (const [table, { ofInstance, expired, unused, kept, partition }] of Object.entries(TABLE_RULES)) {
    expect(ofInstance ?? expired ?? unused ?? kept, table).toBeDefined();
    expect(database.prepare(`SELECT ${partition} FROM ${table}`).all()).toEqual([]);
  }
});

it('leaves only what is deployed when everything has expired', () => {
  // given an incident, a failed job, a changed variable, a command for an unknown instance and a closed subscription
  const scenario = new Scenario();
  scenario.deploy(MODELS[0] ?? '');
  const key = keyFromText(scenario.create('order', `{"a":"${'x'.repeat(9_000)}"}`));
  scenario.engine.send('VARIABLE_DOCUMENT', 'UPDATE', -1, { scopeKey: key, variables: '{"a":2}' });
  scenario.engine.send('JOB', 'FAIL', scenario.activate('charge'), { retries: 0, errorMessage: 'no card' });
  scenario.engine.send('PROCESS_INSTANCE', 'CANCEL', key, {});
  scenario.engine.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', key + 999, {
    processInstanceKey: key + 999,
  });
  scenario.catchUp();
  scenario.database.exec(
    `INSERT INTO messageSubscriptions
      (key, instance, elementInstance, definition, elementId, messageName, correlationKey, state, isOpen, updatedMs)
      VALUES (1, NULL, NULL, 1, 's', 'm', NULL, 2, 0, 1)`,
  );
  const filledTables = () =>
    Object.keys(TABLE_RULES).filter(
      (table) =>
        (TABLE_RULES[table].kept ?? TABLE_RULES[table].unused) === undefined &&
        scenario.database.prepare(`SELECT 1 FROM ${table}`).get(),
    );
  expect(filledTables()).toEqual(
    expect.arrayContaining([
      'causes',
      'commands',
      'formerValues',
      'jobFailures',
      'incidentCounts',
      'usageCounts',
    ]),
  );

  cleanUp(scenario, { afterEndMs: DAY_MS, ofProcess: {} }, USAGE_RETENTION_MS + DAY_MS);

  expect(filledTables()).toEqual([]);
  expect(wrongCounters(scenario.database)).toEqual([]);
});

it.each([
  ['follows the wall clock', true, 0],
  ['is set to the past', false, 400 * DAY_MS],
])(
  'removes instances while no record arrives, if the clock of the engine %s',
  (_, followsWallClock, offsetMs) => {
    const scenario = new Scenario();
    scenario.deploy(MODELS[1] ?? '');
    scenario.create('audit');
    scenario.catchUp();
    const { projection } = scenario;
    const cleanup = new Cleanup(projection, {
      retention: { afterEndMs: DAY_MS, ofProcess: {} },
      followsWallClock,
    });
    const stepAfter = (idleMs: number) =>
      cleanup.step(projection.recordTimeMs + offsetMs + idleMs, () => projection.write());

    stepAfter(0);
    stepAfter(DAY_MS - 1);
    expect(shown(scenario)).toEqual(['audit']);
    stepAfter(DAY_MS + 1);
    expect(shown(scenario)).toEqual([]);
  },
);

it(
  'keeps the audit entries of a removed instance for good if their retention is unlimited',
  { tags: 'long' },
  () => {
    const instance = new Case([JOB]).command('PROCESS_INSTANCE', 'CANCEL');
    const entries = () => instance.search('audit-logs').items.map(({ operationType }) => operationType);
    const before = entries();

    cleanUp(instance, { afterEndMs: DAY_MS, ofProcess: {}, auditMs: null }, 1000 * DAY_MS);

    expect(before).toContain('CANCEL');
    expect([shown(instance), entries()]).toEqual([[], before]);
  },
);
