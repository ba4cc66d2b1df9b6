// Start messages while business ids have to be unique, and the features of 8.10 during a rolling upgrade (spec 36 §5, §6).
import { NO_KEY } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';

const ORDER = `process order
  start: startEvent onMessage=ordered
  manual: startEvent
  pay: serviceTask type=pay
  f1: start -> pay
  f2: manual -> pay
process other
  begin: startEvent
  pay2: serviceTask type=pay
  f3: begin -> pay2`;

function scene(options = {}, model = ORDER) {
  const driver = new EngineDriver({ environment: { enforcesUniqueBusinessIds: true }, ...options });
  const deployment = driver.deploy([{ resourceName: 'a.bpmn', resource: Buffer.from(modelToXml(model)) }]);
  const events = (valueType, intent) =>
    driver.records.filter((record) => record.valueType === valueType && record.intent === intent);
  const instances = () =>
    events('PROCESS_INSTANCE', 'ELEMENT_ACTIVATING').filter(
      ({ value }) => value.bpmnElementType === 'PROCESS',
    );
  return {
    driver,
    deployment,
    events,
    instances,
    started: () => instances().map(({ value }) => value.businessId),
    create: (businessId) =>
      driver.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, { bpmnProcessId: 'order', businessId }),
    publish: (businessId, correlationKey = '', timeToLive = 60_000, name = 'ordered') =>
      driver.send('MESSAGE', 'PUBLISH', NO_KEY, { name, correlationKey, timeToLive, businessId }),
    cancel: (index) => driver.send('PROCESS_INSTANCE', 'CANCEL', instances()[index].key, {}),
  };
}

describe('a start message whose business id is taken', () => {
  const ENDS = {
    completes: ({ driver, events }) => driver.send('JOB', 'COMPLETE', events('JOB', 'CREATED')[0].key, {}),
    'is canceled': ({ cancel }) => cancel(0),
    'is ended by a modification': ({ driver, events }) => {
      const { processInstanceKey, elementInstanceKey } = events('JOB', 'CREATED')[0].value;
      const terminateInstructions = [{ elementInstanceKey, elementId: '' }];
      return driver.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', processInstanceKey, {
        processInstanceKey,
        terminateInstructions,
      });
    },
    'is migrated to another process': ({ driver, events }) => {
      const { processInstanceKey } = events('JOB', 'CREATED')[0].value;
      return driver.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', processInstanceKey, {
        processInstanceKey,
        targetProcessDefinitionKey: events('PROCESS', 'CREATED')[1].key,
        mappingInstructions: [{ sourceElementId: 'pay', targetElementId: 'pay2' }],
      });
    },
  };

  it.each(Object.keys(ENDS))('starts one instance when the holder %s', (end) => {
    const given = scene();
    given.create('A');
    given.publish('A', 'first');
    given.publish('A', 'second');
    expect(given.started()).toEqual(['A']);

    expect(ENDS[end](given).kind).toBe('accepted');

    const starts = given.events('MESSAGE_START_EVENT_SUBSCRIPTION', 'CORRELATED');
    expect(starts.map(({ value }) => value.correlationKey)).toEqual(['first']);
    expect(given.create('A').rejectionType).toBe('ALREADY_EXISTS');
    expect(given.driver.replayed().state.tables.dump()).toEqual(given.driver.state.tables.dump());
  });

  it('is lost when its time to live ends first', () => {
    const { driver, publish, cancel, started } = scene();
    publish('A');
    publish('A', '', 1_000);
    driver.advance(1_000);
    cancel(0);
    expect(started()).toEqual(['A']);
  });

  it('waits for both its id and its correlation key, and holds up no other message', () => {
    const { publish, cancel, started } = scene();
    publish('A');
    publish('B', 'key');
    publish('A', 'key');
    publish('C', 'key');
    cancel(1);
    expect(started()).toEqual(['A', 'B', 'C']);
    cancel(0);
    expect(started()).toEqual(['A', 'B', 'C']);
    cancel(2);
    expect(started()).toEqual(['A', 'B', 'C', 'A']);
  });
});

it('assigns no business id while ids have to be unique', () => {
  const { driver, create, instances, events } = scene();
  create('');
  const value = { businessId: 'A' };
  expect(driver.send('PROCESS_INSTANCE_BUSINESS_ID', 'ASSIGN', instances()[0].key, value).rejectionType).toBe(
    'INVALID_STATE',
  );
  expect(driver.send('JOB', 'COMPLETE', events('JOB', 'CREATED')[0].key, value).rejectionType).toBe(
    'INVALID_STATE',
  );
  expect(events('JOB', 'COMPLETED')).toEqual([]);
});
