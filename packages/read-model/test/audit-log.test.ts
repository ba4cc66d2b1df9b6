// The audit log across restarts and versions, and its totals.
import { FULL_ACCESS, keyFromText, listenerResult } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { MAX_COUNTED_ROWS } from '../src/limits.js';
import { Projection } from '../src/projection/projection.js';
import { SCHEMA_ADDITIONS } from '../src/storage/schema-additions.js';
import { SCHEMA_STEPS } from '../src/storage/schema.js';
import { ENTITIES } from '../src/entities/entities.js';
import { openDatabase } from '../src/storage/open-database.js';
import { compared, EVERYTHING, field, Scenario } from '@grevy/test-support/read-model/scenario';
import { search } from '@grevy/test-support/read-model/search';
import { Case, JOB } from './support/case.js';

const MODEL = 'process order\n  start: startEvent\n  charge: serviceTask type=charge\n  f1: start -> charge';

it('gives a command its result after a restart', { tags: 'long' }, () => {
  const scenario = new Scenario();
  scenario.deploy(MODEL);
  scenario.engine.send('PROCESS_INSTANCE', 'CANCEL', keyFromText(scenario.create('order')), {});
  for (const record of scenario.engine.records) {
    scenario.catchUp([record]);
    if (record.recordType === 'COMMAND') scenario.projection = new Projection(scenario.database, 1);
  }
  expect(scenario.search('audit-logs', field('processDefinitionId', 'order')).items).toMatchObject([
    { entityType: 'RESOURCE', operationType: 'CREATE', result: 'SUCCESS' },
    { entityType: 'PROCESS_INSTANCE', operationType: 'CREATE', result: 'SUCCESS' },
    { entityType: 'PROCESS_INSTANCE', operationType: 'CANCEL', result: 'SUCCESS' },
  ]);
});

it('counts all entries, however many there are', () => {
  const scenario = new Scenario();
  scenario.database.exec(`
    WITH RECURSIVE numbers (n) AS (VALUES (0) UNION ALL SELECT n + 1 FROM numbers WHERE n < ${MAX_COUNTED_ROWS})
    INSERT INTO auditLog (key, timestampMs, entityType, operationType, result) SELECT n, n, 0, 0, 1 FROM numbers`);
  expect(scenario.search('audit-logs')).toMatchObject({
    totalItems: MAX_COUNTED_ROWS + 1,
    hasMoreTotalItems: false,
  });
});

it('keeps the entries of version 7 under their keys', () => {
  const database = openDatabase(':memory:', SCHEMA_STEPS.slice(0, 7));
  const instance = 2 ** 45 + 7;
  database.exec(`
    INSERT INTO processes VALUES (1, 'order', 'a');
    INSERT INTO definitions (key, process, version, resourceName, isDeleted) VALUES (3, 1, 1, '', 0);
    INSERT INTO processInstances (key, definition, process, startedMs, since, state, incidents) VALUES (${instance}, 3, 1, 9, 1, 0, 0);
    INSERT INTO commands (partition, position, sentMs, valueType, intent, target, instance, result, rejectionReason) VALUES
      (1, 1, 1, 'DEPLOYMENT', 'CREATE', NULL, NULL, 1, NULL), (1, 2, 2, 'SIGNAL', 'BROADCAST', NULL, NULL, 1, NULL),
      (1, 3, 3, 'JOB', 'UPDATE_RETRIES', ${instance + 1}, ${instance}, 2, 'no such job'),
      (1, 4, 4, 'PROCESS_INSTANCE', 'CANCEL', ${instance}, ${instance}, 1, NULL);
    ${SCHEMA_STEPS.slice(7).join('')}
    ${SCHEMA_ADDITIONS}`);

  const page = { kind: 'offset', from: 0, limit: 9 } as const;
  expect(
    search(database, ENTITIES['audit-logs'], { filter: EVERYTHING, sort: [], page }, FULL_ACCESS).items,
  ).toMatchObject([
    {
      auditLogKey: '2251799813685249',
      entityType: 'RESOURCE',
      operationType: 'CREATE',
      entityKey: '',
      actorType: null,
    },
    {
      entityType: 'JOB',
      operationType: 'UPDATE',
      result: 'FAIL',
      jobKey: '2251799813685256',
      entityDescription: 'no such job',
    },
    {
      entityType: 'PROCESS_INSTANCE',
      operationType: 'CANCEL',
      result: 'SUCCESS',
      processDefinitionId: 'order',
    },
  ]);
});

it('does not find an entry without a process by the id of the only process', () => {
  const scenario = new Scenario();
  scenario.deploy(MODEL);
  scenario.engine.create('missing', '{}');
  const results = (comparison) =>
    scenario
      .search('audit-logs', compared('processDefinitionId', comparison))
      .items.map(({ result }) => result);

  expect(results({ operator: '$eq', value: 'order' })).toEqual(['SUCCESS']);
  expect(results({ operator: '$neq', value: 'order' })).toEqual(['FAIL']);
  expect(results({ operator: '$exists', value: false })).toEqual(['FAIL']);
});

describe('an entry', { tags: 'long' }, () => {
  const entriesOf = (instance: Case, entityType: string) =>
    instance.search('audit-logs', field('entityType', entityType)).items;

  it.each([
    [false, 'SUCCESS'],
    [true, 'FAIL'],
  ])('gets the result of a task listener that answers after a restart with denied=%s', (denied, result) => {
    const instance = new Case(['userTask native=true taskListeners=completing:pay']);
    const [[task]] = instance.engine.state.userTasks.native.entries();
    instance.send('USER_TASK', 'COMPLETE', task, {}, 'ada').catchUp();
    instance.projection = new Projection(instance.database, 1);
    instance.work('COMPLETE', { result: listenerResult({ denied }) });

    expect(entriesOf(instance, 'USER_TASK')).toMatchObject([
      { operationType: 'COMPLETE', actorId: 'ada', result },
    ]);
  });

  it("is written for a worker's command only if that names the job of a foreign tenant", () => {
    const instance = new Case([JOB]);
    const job = instance.activate('pay');
    instance.engine.send('JOB', 'COMPLETE', job + 99, {}, ['other']);
    expect(entriesOf(instance, 'JOB')).toEqual([]);

    instance.engine.send('JOB', 'COMPLETE', job, {}, ['other']);
    instance.engine.send('JOB', 'COMPLETE', job, {});
    expect(entriesOf(instance, 'JOB')).toMatchObject([
      { operationType: 'COMPLETE', result: 'FAIL', tenantId: 'other', processInstanceKey: null },
    ]);
  });

  it.each([
    [{ changedAttributes: ['retries', 'priority'], retries: 2 }, 'UPDATE_RETRIES'],
    [{ changedAttributes: ['priority'], priority: 2 }, 'UPDATE_PRIORITY'],
    [{ changedAttributes: ['timeout'], timeout: 2 }, 'UPDATE_TIMEOUT'],
  ])('of the command log names the job update %j as %s', (update, intent) => {
    const instance = new Case([JOB]).work('UPDATE', update);
    expect(instance.ask('command-log', { processInstanceKey: instance.key, limit: 1 })).toMatchObject([
      { intent },
    ]);
  });
});
