// What transcripts cannot show about user tasks: restarts, tenants, sizes, and the setting that runs them as jobs (spec 31 §4, §5, §9).
import { listenerResult, type Key } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';

const model = (attributes = '') => [
  {
    resourceName: 'p.bpmn',
    resource: Buffer.from(
      modelToXml(`process p
    start: startEvent
    review: userTask native=true ${attributes}
    f1: start -> review`),
    ),
  },
];

const firstKey = (table) => [...table.entries()][0]?.[0] as Key;

function givenTask(attributes?: string, options = {}) {
  const driver = new EngineDriver(options);
  driver.deploy(model(attributes));
  driver.create('p');
  return { driver, key: firstKey(driver.state.userTasks.native) };
}

it('keeps the submitted variables and the corrections across a restart during a listener', () => {
  const { driver, key } = givenTask('taskListeners=completing:a,completing:b');
  driver.send('USER_TASK', 'COMPLETE', key, { variables: '{"ok":true}' });
  driver.send('JOB', 'COMPLETE', firstKey(driver.state.jobs), {
    result: listenerResult({ corrections: { priority: 9 } }),
  });

  driver.restart();
  driver.send('JOB', 'COMPLETE', firstKey(driver.state.jobs), {});

  expect(driver.records.findLast(({ valueType }) => valueType === 'USER_TASK')).toMatchObject({
    intent: 'COMPLETED',
    value: { priority: 9, variables: '{"ok":true}' },
  });
  expect(driver.state.elementInstances.size).toBe(0);
});

it('hides a task from other tenants', () => {
  const { driver, key } = givenTask();

  const responses = [
    ...['ASSIGN', 'CLAIM', 'UPDATE', 'COMPLETE'].map((intent) =>
      driver.send('USER_TASK', intent, key, {}, ['other']),
    ),
    driver.send('JOB', 'COMPLETE', key, {}, ['other']),
  ];

  expect(responses.map(({ rejectionType }) => rejectionType)).toEqual(Array(5).fill('NOT_FOUND'));
});

it('rejects a completion that would be too large for the step after its listener', () => {
  const { driver, key } = givenTask('taskListeners=completing:a', { limits: { maxBatchBytes: 100_000 } });

  const response = driver.send('USER_TASK', 'COMPLETE', key, {
    variables: `{"text":"${'x'.repeat(60_000)}"}`,
  });

  expect(response).toMatchObject({ rejectionType: 'EXCEEDED_BATCH_RECORD_SIZE' });
  expect(driver.state.userTasks.native.get(key).state).toBe('CREATED');
});

it.each(['', 'listeners=end:audit'])(
  'stores with a definition whether its tasks run as jobs: %s',
  (attributes) => {
    const environment = { runsUserTasksAsJobs: true };
    const driver = new EngineDriver({ environment });
    const versionAfterDeployment = (runsUserTasksAsJobs: boolean) => {
      environment.runsUserTasksAsJobs = runsUserTasksAsJobs;
      driver.restart();
      driver.deploy(model(attributes));
      driver.restart();
      driver.create('p');
      return [driver.state.latestProcess('p', '<default>').value.version, driver.state.jobs.size];
    };

    expect([true, true, false, false, true].map(versionAfterDeployment)).toEqual([
      [1, 1],
      [1, 2],
      [2, 2],
      [2, 2],
      [3, 3],
    ]);
  },
);
