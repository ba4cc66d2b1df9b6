// A repeated start gets the original response, and starts nothing (spec 30 §7.5).
import { keyToText, NO_KEY } from '@grevy/protocol';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { describe, expect, it } from 'vitest';
import { DEFAULT_IDEMPOTENCY_KEY_RETENTION_MS as DAY_MS, MAX_WAITS_FOR_RESULT } from '../src/limits.js';

const KEYED = { bpmnProcessId: 'order', idempotencyHash: 'key', requestHash: 'request' };

function orders(options = {}) {
  const driver = new EngineDriver(options);
  const deploy = (type = 'pack', id = 'order') => {
    const model = `process ${id}\n start: startEvent\n pack: serviceTask type=${type}\n f1: start -> pack`;
    driver.deploy([{ resourceName: `${id}.bpmn`, resource: Buffer.from(modelToXml(model)) }]);
  };
  deploy();
  const send = (intent, fields) =>
    driver.send('PROCESS_INSTANCE_CREATION', intent, NO_KEY, { ...KEYED, ...fields });
  const events = (valueType, intent = 'CREATED') =>
    driver.records.filter((record) => record.valueType === valueType && record.intent === intent);
  return {
    driver,
    deploy,
    start: (fields = {}) => send('CREATE', fields),
    wait: (fields = {}) => send('CREATE_WITH_AWAITING_RESULT', fields),
    started: () => events('PROCESS_INSTANCE_CREATION').map(({ value }) => value.processInstanceKey),
    complete: () => driver.send('JOB', 'COMPLETE', events('JOB').at(-1).key, { variables: '{"a":1,"b":2}' }),
  };
}

describe('a repetition', () => {
  it.each(['its ID', 'the key of its definition'])(
    'of a process that is named by %s outlasts the instance and its version',
    (way) => {
      const { driver, deploy, start, started, complete } = orders();
      const { processDefinitionKey } = driver.state.latestProcess('order', '<default>').value;
      const request = {
        tags: ['a', 'a'],
        businessId: 'A-1',
        ...(way !== 'its ID' && { bpmnProcessId: '', processDefinitionKey }),
      };
      const { processInstanceKey } = start(request).record.value;
      const original = {
        processInstanceKey,
        processDefinitionKey,
        bpmnProcessId: 'order',
        version: 1,
        tags: ['a'],
        businessId: 'A-1',
      };

      const deleteVersion = () =>
        expect(
          driver.send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey: processDefinitionKey }).kind,
        ).toBe('accepted');
      for (const change of [() => driver.restart(), complete, () => deploy('ship'), deleteVersion]) {
        change();
        expect(start(request).record.value).toMatchObject(original);
        expect(driver.records.at(-1).recordType).toBe('COMMAND_REJECTION');
      }
      expect(started()).toEqual([processInstanceKey]);
    },
  );

  it('with another request is rejected, also through another version of the process', () => {
    const { driver, deploy, start, started } = orders();
    start();
    deploy('ship');
    const { processDefinitionKey } = driver.state.latestProcess('order', '<default>').value;

    for (const fields of [{}, { bpmnProcessId: '', processDefinitionKey }]) {
      expect(start({ ...fields, requestHash: 'other' })).toMatchObject({
        rejectionType: 'INVALID_ARGUMENT',
        reason: expect.stringContaining(keyToText(started()[0])),
      });
    }
    expect(started()).toHaveLength(1);
  });

  it('is not rejected for the unique business ID of its own instance', () => {
    const { start } = orders({
      environment: { enforcesUniqueBusinessIds: true, businessIdRetentionMs: DAY_MS },
    });
    start({ businessId: 'A-1' });
    expect(start({ businessId: 'A-1' }).kind).toBe('accepted');
  });
});

describe('a key', () => {
  it('counts for one process', () => {
    const { deploy, start, started } = orders();
    deploy('pack', 'refund');
    for (const bpmnProcessId of ['order', 'refund', 'order', 'refund']) start({ bpmnProcessId });
    expect(started()).toHaveLength(2);
  });

  it('is not taken by a rejected start', () => {
    const { start } = orders();
    expect(start({ tags: ['not a tag'], requestHash: 'other' }).kind).toBe('rejected');
    expect(start().kind).toBe('accepted');
  });

  it('is free from its deadline on, which repetitions do not move', () => {
    const { driver, start, started } = orders();
    start();
    driver.now += DAY_MS - 1;
    start();
    expect(started()).toHaveLength(1);
    driver.now += 1;
    start();
    expect(start().record.value.processInstanceKey).toBe(started()[1]);
  });

  it('is not stored for a start without one', () => {
    const { driver, start } = orders();
    start({ idempotencyHash: '', requestHash: '', businessId: 'A-1' });
    expect(driver.state.idempotencyKeys.table.size).toBe(0);
  });
});

describe('a repeated wait for a result', () => {
  const waitsIn = ({ responses }) =>
    responses.filter(
      ({ record, intent }) =>
        record?.valueType === 'PROCESS_INSTANCE_RESULT' || intent === 'CREATE_WITH_AWAITING_RESULT',
    );

  it('joins the running instance, and each request gets its own variables', () => {
    const { driver, wait, complete } = orders();
    wait({ fetchVariables: ['a'] });
    wait({ fetchVariables: ['b'] });
    complete();
    expect(waitsIn(driver).map(({ record }) => record.value.variables)).toEqual(['{"a":1}', '{"b":2}']);
  });

  it('joins after a restart, and names the instance after its end', () => {
    const { driver, wait, complete, started } = orders();
    wait();
    driver.restart();
    wait();
    complete();
    wait();
    expect(waitsIn(driver)).toMatchObject([
      { record: { value: { variables: '{"a":1,"b":2}' } } },
      { rejectionType: 'ALREADY_EXISTS', reason: expect.stringContaining(keyToText(started()[0])) },
    ]);
  });

  it('joins an instance that is not activated yet', () => {
    const { driver, wait, complete } = orders({ limits: { maxCommandsInBatch: 1 } });
    driver.pause();
    wait();
    wait();
    driver.resume();
    complete();
    expect(waitsIn(driver).map(({ kind }) => kind)).toEqual(['accepted', 'accepted']);
  });

  it('ends the oldest wait beyond the limit, and a ban ends all others', () => {
    const { driver, wait, started } = orders();
    for (let count = 0; count <= MAX_WAITS_FOR_RESULT; count++) wait();
    expect(waitsIn(driver)).toMatchObject([{ rejectionType: 'ALREADY_EXISTS' }]);
    driver.ban(started()[0]);
    expect(new Set(waitsIn(driver).map(({ requestId }) => requestId)).size).toBe(MAX_WAITS_FOR_RESULT + 1);
    expect(wait().rejectionType).toBe('ALREADY_EXISTS');
  });
});

describe('a retained business ID', () => {
  const environment = { businessIdRetentionMs: 1_000 };
  const unkeyed = (businessId) => ({ idempotencyHash: '', requestHash: '', businessId });

  it('stays taken after its instance has ended, and is stored as a hash', () => {
    const { driver, start, started, complete } = orders({ environment });
    start(unkeyed('A-1'));
    complete();
    expect(start(unkeyed('A-1'))).toMatchObject({
      rejectionType: 'ALREADY_EXISTS',
      reason: expect.stringContaining(keyToText(started()[0])),
    });
    expect(JSON.stringify([...driver.state.idempotencyKeys.table.entries()])).not.toContain('A-1');
    expect(start(unkeyed('A-2')).kind).toBe('accepted');
    driver.now += 1_000;
    expect(start(unkeyed('A-1')).kind).toBe('accepted');
  });
});

it('starts an instance for each tenant that uses a key', () => {
  const { driver, start } = orders();
  const resources = [
    { resourceName: 'order.bpmn', resource: Buffer.from(modelToXml('process order\n start: startEvent')) },
  ];
  driver.send('DEPLOYMENT', 'CREATE', NO_KEY, { resources, tenantId: 'north' }, ['north']);
  const first = start().record.value;

  const second = driver.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, { ...KEYED, tenantId: 'north' }, [
    'north',
  ]);

  expect(second.record.value.tenantId).toBe('north');
  expect(second.record.value.processInstanceKey).toBeGreaterThan(first.processInstanceKey);
});

it('repeats the start of a requester, although that version is no longer the latest', () => {
  const { driver, deploy, start } = orders();
  const grants = { PROCESS_DEFINITION: { CREATE_PROCESS_INSTANCE: { resourceIds: ['*'], properties: [] } } };
  const asRequester = (fields = {}) => {
    driver.sender = {
      kind: 'user',
      name: 'ann',
      permissions: { kind: 'granted', grants, groups: [], taskList: { grants } },
    };
    const response = start({ version: 1, ...fields });
    driver.sender = undefined;
    return response;
  };
  const { processInstanceKey } = asRequester().record.value;
  deploy('ship');

  expect(asRequester().record.value).toMatchObject({ processInstanceKey });
  expect(asRequester({ idempotencyHash: 'other' }).reason).toContain('it is not the latest version');
});
