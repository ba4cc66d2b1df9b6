// Which tags and business ids a new instance may have, and when a business id is taken (spec 30 §7.1, §7.2).
import { NO_KEY } from '@grevy/protocol';
import { describe, expect, it } from 'vitest';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { resourceNamed } from '@grevy/test-support/transcripts/resource-steps';

const task = (id) =>
  `process ${id}\nstart-${id}: startEvent\ntask-${id}: serviceTask type=work\nf-${id}: start-${id} -> task-${id}\n`;
const MODEL = `${task('p')}${task('q')}process caller\nstart: startEvent\ncall: callActivity calls=p\nf: start -> call`;
const resources = (resourceName = 'a.bpmn') => [
  { resourceName, resource: new TextEncoder().encode(modelToXml(MODEL)) },
];

function deployed(options = {}) {
  const driver = new EngineDriver({ environment: { enforcesUniqueBusinessIds: true }, ...options });
  driver.deploy(resources());
  const create = (value, intent = 'CREATE') =>
    driver.send('PROCESS_INSTANCE_CREATION', intent, NO_KEY, { bpmnProcessId: 'p', ...value });
  const completeJob = () =>
    driver.send('JOB', 'COMPLETE', driver.records.findLast(({ valueType }) => valueType === 'JOB').key, {});
  return { driver, create, completeJob };
}

const numbered = (count) => Array.from({ length: count }, (_, index) => `t${index}`);
const ORDER = { businessId: 'order-1' };

describe('a creation', () => {
  it.each([
    [{ tags: numbered(11) }, 'at most 10 different tags, but got 11'],
    [{ tags: ['a'.repeat(101)] }, 'at most 100 characters'],
    ...['', '1a', 'a b', 'é', 'a\n'].map((tag) => [{ tags: ['ok', tag] }, `the tag '${tag}' to start with`]),
    [{ businessId: 'x'.repeat(257) }, 'at most 256 characters, but it has 257'],
  ])('with %j is rejected', (value, reason) => {
    expect(deployed().create(value)).toMatchObject({
      rejectionType: 'INVALID_ARGUMENT',
      reason: expect.stringContaining(reason),
    });
  });

  it.each([{ tags: [...numbered(10), 't0'] }, { tags: ['a'.repeat(100)] }, { businessId: '🦓'.repeat(256) }])(
    'at the limits is accepted (%#)',
    (value) => expect(deployed().create(value).kind).toBe('accepted'),
  );

  it('with a result returns tags and business id', () => {
    const { driver, create, completeJob } = deployed();
    create({ ...ORDER, tags: ['a'] }, 'CREATE_WITH_AWAITING_RESULT');
    completeJob();
    const result = driver.responses.find(({ record }) => record.valueType === 'PROCESS_INSTANCE_RESULT');
    expect(result.record.value).toMatchObject({ ...ORDER, tags: ['a'] });
  });
});

describe('a unique business id', () => {
  it('is taken for all versions of a process, also after a restart, until the instance ends', () => {
    const { driver, create, completeJob } = deployed();
    create(ORDER);
    driver.deploy(resources('b.bpmn'));
    driver.restart();
    expect(create(ORDER).rejectionType).toBe('ALREADY_EXISTS');
    completeJob();
    const second = create(ORDER);
    driver.send('PROCESS_INSTANCE', 'CANCEL', second.record.value.processInstanceKey, {});
    expect(create(ORDER).kind).toBe('accepted');
  });

  it('is not taken by another process, another tenant or a called instance', () => {
    const { driver, create } = deployed();
    driver.send('DEPLOYMENT', 'CREATE', NO_KEY, { resources: resources(), tenantId: 'blue' });
    for (const other of [{ bpmnProcessId: 'q' }, { tenantId: 'blue' }, { bpmnProcessId: 'caller' }, {}]) {
      expect(create({ ...ORDER, ...other }).kind).toBe('accepted');
    }
  });

  it('is taken before the instance is activated', () => {
    const { driver, create } = deployed({ limits: { maxCommandsInBatch: 1 } });
    driver.pause();
    create(ORDER);
    create(ORDER);
    driver.resume();
    expect(driver.responses.slice(-2).map(({ kind }) => kind)).toEqual(['accepted', 'rejected']);
  });

  it('is taken by every instance from before the setting was switched on', () => {
    const environment = { enforcesUniqueBusinessIds: false };
    const { driver, create, completeJob } = deployed({ environment });
    expect([create(ORDER).kind, create(ORDER).kind]).toEqual(['accepted', 'accepted']);
    environment.enforcesUniqueBusinessIds = true;
    driver.restart();
    completeJob();
    expect(create(ORDER).rejectionType).toBe('ALREADY_EXISTS');
  });

  it('moves with a migration, which is never rejected for it', () => {
    const { driver, create } = deployed();
    const { processInstanceKey } = create({ ...ORDER, tags: ['a'] }).record.value;
    const other = create({ ...ORDER, bpmnProcessId: 'q' }).record.value.processInstanceKey;
    driver.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', processInstanceKey, {
      processInstanceKey,
      targetProcessDefinitionKey: resourceNamed(driver, 'q'),
      mappingInstructions: [{ sourceElementId: 'task-p', targetElementId: 'task-q' }],
    });
    driver.send('PROCESS_INSTANCE', 'CANCEL', other, {});

    expect(driver.state.instanceOf(processInstanceKey).value).toMatchObject({
      ...ORDER,
      tags: ['a'],
      bpmnProcessId: 'q',
    });
    expect(create({ ...ORDER, bpmnProcessId: 'q' }).rejectionType).toBe('ALREADY_EXISTS');
    expect(create(ORDER).kind).toBe('accepted');
  });
});
