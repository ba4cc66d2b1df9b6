// A signal for which more elements wait than one batch can trigger.
import { NO_KEY, recordInFormat } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { replayedState } from '@grevy/test-support/engine/replay';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';

const WAITING = 110;
const limits = { maxBatchBytes: 30_000 };

const MODELS = {
  once: `process once
    start: startEvent
    wait: intermediateCatchEvent signal=go
    f1: start -> wait`,
  again: `process again
    start: startEvent
    wait: intermediateCatchEvent signal=go
    f1: start -> wait
    f2: wait -> wait`,
  beside: `process beside
    start: startEvent
    work: serviceTask type=work
    wait: boundaryEvent attachedTo=work signal=go cancelActivity=false
    f1: start -> work`,
  started: `process started
    start: startEvent signal=go`,
  thrower: `process thrower
    start: startEvent
    end: endEvent signal=go
    f1: start -> end`,
};

const resources = Object.entries(MODELS).map(([id, model]) => ({
  resourceName: `${id}.bpmn`,
  resource: new TextEncoder().encode(modelToXml(model)),
}));

function waiting(processId, driver = new EngineDriver({ limits })) {
  driver.deploy(resources);
  for (let count = 0; count < WAITING; count += 1) driver.create(processId);
  return driver;
}

const broadcast = (driver, variables = {}) =>
  driver.send('SIGNAL', 'BROADCAST', NO_KEY, { signalName: 'go', variables: JSON.stringify(variables) });

const completed = (driver, elementId) =>
  driver.records.filter(
    ({ intent, value }) => intent === 'ELEMENT_COMPLETED' && value.elementId === elementId,
  );

function expectEachTriggeredOnce(driver) {
  const instances = completed(driver, 'wait').map(({ value }) => value.processInstanceKey);
  expect(instances).toHaveLength(WAITING);
  expect(new Set(instances).size).toBe(WAITING);
  expect(driver.records.some(({ intent }) => intent === 'TRIGGER_BATCH')).toBe(true);
  expect(driver.records.filter(({ recordType }) => recordType === 'COMMAND_REJECTION')).toEqual([]);
}

tableTest(['once', 'again', 'beside'])(
  'a signal reaches each instance of "%s" once, and starts a process once',
  (processId) => {
    const driver = waiting(processId);

    expect(broadcast(driver)?.kind).toBe('accepted');

    expectEachTriggeredOnce(driver);
    expect(completed(driver, 'started')).toHaveLength(1);
    expect(replayedState(driver).tables.dump()).toEqual(driver.state.tables.dump());
  },
);

test('a signal with large variables is divided until its parts fit', { tags: 'long' }, () => {
  const driver = waiting('beside');
  broadcast(driver, { text: 'x'.repeat(25_000) });
  expectEachTriggeredOnce(driver);
});

test(
  'a throw event reaches all instances, and exporters see none of the further commands',
  { tags: 'long' },
  () => {
    const driver = waiting('once');

    driver.create('thrower');

    expectEachTriggeredOnce(driver);
    const exported = driver.records.filter(
      (record) => record.valueType === 'SIGNAL' && recordInFormat('8.9', record),
    );
    expect(exported.map(({ intent }) => intent)).toEqual(['BROADCAST', 'BROADCASTED']);
  },
);

test('the first of two signals reaches all instances before the second', { tags: 'long' }, () => {
  const driver = waiting('once');

  driver.pause();
  broadcast(driver, { round: 1 });
  broadcast(driver, { round: 2 });
  driver.resume();

  const rounds = driver.records.filter(
    ({ value }) => value.name === 'round' && value.bpmnProcessId === 'once',
  );
  expect(rounds.map(({ value }) => value.value)).toEqual(Array(WAITING).fill('1'));
});

test('another partition triggers all its instances and acknowledges the signal', () => {
  const cluster = new TestCluster(2, limits);
  const [first, second] = cluster.partitions;
  first.deploy(resources);
  cluster.deliver();
  for (let count = 0; count < WAITING; count += 1) second.create('once');

  broadcast(first);
  cluster.deliver();

  expectEachTriggeredOnce(second);
  expect(completed(second, 'started')).toEqual([]);
  expect(first.records.at(-1)).toMatchObject({ intent: 'FINISHED', value: { valueType: 'SIGNAL' } });
});
