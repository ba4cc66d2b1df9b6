// Restarts where they meet settings, time, failovers and secrets (spec 30 §7.6).
// @module-tag long
import { keyFromText, keyToText, partitionOfKey } from '@grevy/protocol';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { describe, expect, onTestFinished, test } from 'vitest';
import { ADMINISTRATOR } from '../src/explorer/product.js';
import { startProduct } from '../src/explorer/product/start-product.js';

const DAY_MS = 86_400_000;

async function installed(lines: string, installation = {}) {
  const product = await startProduct(
    { brokers: 1, partitions: 2, hasAuthorizations: false, hasTenants: false, ...installation },
    1,
  );
  onTestFinished(() => product.close());
  const post = async (route: string, body: object, processInstanceKey?: string) =>
    (
      await product.call(ADMINISTRATOR, {
        api: 'rest',
        operation: `POST ${route}`,
        body,
        path: { processInstanceKey },
      })
    ).body;
  const text = modelToXml(`process order\n start: startEvent\n ${lines}\n f0: start -> pay`);
  const parts = [{ name: 'resources', fileName: 'order.bpmn', text }];
  await product.call(ADMINISTRATOR, { api: 'rest', operation: 'POST /deployments', parts });
  return {
    product,
    post,
    start: async (body = {}) =>
      (await post('/process-instances', { processDefinitionId: 'order', ...body })).processInstanceKey,
    cancel: (key: string) => post('/process-instances/{processInstanceKey}/cancellation', {}, key),
    restart: (key: string, action = 'restart') =>
      post(`/grevy/process-instances/{processInstanceKey}/${action}`, {}, key),
    events: (valueType: string, intent: string) =>
      product.records.filter((each) => each.valueType === valueType && each.intent === intent),
  };
}

test('a restart is not repeated after a failover, an added partition and the expiry of its key', async () => {
  const { product, start, cancel, restart } = await installed('pay: serviceTask type=pay', { brokers: 3 });
  const source = await start();
  await cancel(source);
  const { processInstanceKey } = await restart(source);

  await product.disturb({ kind: 'failover', partitionId: partitionOfKey(keyFromText(processInstanceKey)) });
  await product.disturb({ kind: 'add-partition' });
  await product.advance(3 * DAY_MS);

  expect(await restart(source)).toMatchObject({ processInstanceKey, isRepeated: true });
});

test.each([
  ['unique', { CAMUNDA_PROCESSINSTANCECREATION_BUSINESSIDUNIQUENESSENABLED: 'true' }, 0],
  ['retained', { GREVY_STARTS_BUSINESSIDRETENTION: '1d' }, 2 * DAY_MS],
])(
  'a %s business ID is taken over from the source, but not from another instance',
  async (_kind, environment, waitMs) => {
    const { product, start, cancel, restart } = await installed('pay: serviceTask type=pay', { environment });
    const source = await start({ businessId: 'A-1' });
    await cancel(source);
    const { processInstanceKey: second } = await restart(source);
    await cancel(second);
    expect((await restart(second, 'restart-dry-run')).refusals).toEqual([]);

    await product.advance(waitMs);
    const other = await start({ businessId: 'A-1' });

    expect((await restart(second, 'restart-dry-run')).refusals).toMatchObject([
      { kind: 'BUSINESS_ID_TAKEN', message: `Its business ID is taken by the instance ${other}.` },
    ]);
  },
);

test('a reminder and a condition that have fired do not fire again', async () => {
  const { product, start, cancel, restart, events } = await installed(`pay: serviceTask type=pay
    remind: boundaryEvent attachedTo=pay cancelActivity=false timeDuration=P1D
    urgent: boundaryEvent attachedTo=pay cancelActivity=false condition="=isUrgent"`);
  const source = await start({ variables: { isUrgent: true } });
  await product.advance(DAY_MS);
  await cancel(source);

  expect((await restart(source)).differences).toEqual([]);
  await product.advance(2 * DAY_MS);

  expect(events('TIMER', 'TRIGGERED')).toHaveLength(1);
  expect(events('CONDITIONAL_SUBSCRIPTION', 'TRIGGERED')).toHaveLength(1);
});

describe('restarted twice,', () => {
  async function restartedTwice({ cancel, restart }, source: string, between = async () => {}) {
    let key = source;
    for (const _ of [1, 2]) {
      await cancel(key);
      const result = await restart(key);
      expect(result).toHaveProperty('processInstanceKey');
      key = result.processInstanceKey;
      await between();
    }
    return key;
  }

  test.each([
    ['timeCycle=R3/P7D', 1, 3],
    ['timeCycle=R3/P7D', 3, 3],
    ['timeDuration=P7D', 1, 1],
  ])('a fee with %s that was charged %i times is charged %i times in all', async (timer, before, total) => {
    const scene = await installed(`pay: serviceTask type=pay
      fee: boundaryEvent attachedTo=pay cancelActivity=false ${timer}`);
    const weeks = async (count: number) => {
      for (let week = 0; week < count; week++) await scene.product.advance(7 * DAY_MS);
    };
    const source = await scene.start();
    await weeks(before);

    await restartedTwice(scene, source);
    await weeks(4);

    expect(scene.events('TIMER', 'TRIGGERED')).toHaveLength(total);
  });

  test.each(['timeDate="=due"', 'timeDuration=P1D'])('a timer with %s stays postponed', async (timer) => {
    const scene = await installed(`pay: intermediateCatchEvent ${timer}`);
    const due = new Date(scene.product.records.at(-1).timestamp + DAY_MS).toISOString();
    const source = await scene.start({ variables: { due } });
    const dueDate = scene.events('TIMER', 'CREATED')[0].value.dueDate + 30 * DAY_MS;
    const body = { elementId: 'pay', dueDate: new Date(dueDate).toISOString() };
    await scene.post('/grevy/process-instances/{processInstanceKey}/timers/rescheduling', body, source);
    await scene.product.advance(2 * DAY_MS);

    await restartedTwice(scene, source);

    expect(scene.events('TIMER', 'CREATED').at(-1).value.dueDate).toBe(dueDate);
    expect(scene.events('TIMER', 'TRIGGERED')).toEqual([]);
  });

  test.each(['native=true', ''])('a task %s stays with the group to which it was handed', async (kind) => {
    const scene = await installed(`pay: userTask ${kind} assignee=ann`);
    const source = await scene.start();
    const taskOf = async (processInstanceKey: string) =>
      (await scene.post('/user-tasks/search', { filter: { processInstanceKey } })).items[0];
    const path = { userTaskKey: (await taskOf(source)).userTaskKey };
    const call = (operation: string, body?: object) =>
      scene.product.call(ADMINISTRATOR, { api: 'rest', operation, path, body });
    const dates = { dueDate: '2040-01-02T00:00:00.000Z', followUpDate: '2040-01-01T00:00:00.000Z' };
    const changeset = { candidateGroups: ['legal'], candidateUsers: ['cy'], priority: 90, ...dates };
    await call('DELETE /user-tasks/{userTaskKey}/assignee');
    await call('PATCH /user-tasks/{userTaskKey}', { changeset });

    expect(await taskOf(await restartedTwice(scene, source))).toMatchObject({ ...changeset, assignee: null });
  });

  test.each(['A-1', 'A-2', 'A-3'])(
    'an instance holds the correlation key %s of its start message',
    async (key) => {
      const scene = await installed(
        'pay: serviceTask type=pay\n m: startEvent onMessage=placed\n g: m -> pay',
      );
      const message = { name: 'placed', correlationKey: key };
      const publish = () => scene.post('/messages/publication', message);
      const starts = () => scene.events('MESSAGE_START_EVENT_SUBSCRIPTION', 'CORRELATED');
      const source = (await scene.post('/messages/correlation', message)).processInstanceKey;

      const last = await restartedTwice(scene, source, publish);
      expect(starts()).toHaveLength(1);

      await scene.cancel(last);
      await publish();
      const holder = keyToText(starts()[1].value.processInstanceKey);
      expect((await scene.restart(last, 'restart-dry-run')).refusals).toMatchObject([
        { kind: 'CORRELATION_KEY_TAKEN', message: expect.stringContaining(holder) },
      ]);
    },
  );
});

test('a restart is rejected if its correlation key and its unique business ID belong to different partitions', async () => {
  const environment = { CAMUNDA_PROCESSINSTANCECREATION_BUSINESSIDUNIQUENESSENABLED: 'true' };
  const { post, cancel, restart } = await installed(
    'pay: serviceTask type=pay\n m: startEvent onMessage=placed\n g: m -> pay',
    { environment },
  );
  const refusalsOf = async (correlationKey: string, businessId: string) => {
    const { processInstanceKey } = await post('/messages/correlation', {
      name: 'placed',
      correlationKey,
      businessId,
    });
    await cancel(processInstanceKey);
    return (await restart(processInstanceKey, 'restart-dry-run')).refusals;
  };

  expect(await refusalsOf('A-1', 'A-1')).toEqual([]);
  expect(await refusalsOf('A-1', 'A-2')).toMatchObject([
    { message: expect.stringContaining('different partitions') },
  ]);
});

test('a restart is rejected if an incident would make an exhausted cycle begin again', async () => {
  const { product, start, cancel, restart } = await installed(`pay: serviceTask type="=kind"
    fee: boundaryEvent attachedTo=pay cancelActivity=false timeCycle=R1/P1D`);
  const source = await start({ variables: { kind: 'pay' } });
  await product.advance(DAY_MS);
  await product.call(ADMINISTRATOR, {
    ...{ api: 'rest', operation: 'PUT /element-instances/{elementInstanceKey}/variables' },
    ...{ path: { elementInstanceKey: source }, body: { variables: { kind: null } } },
  });
  await cancel(source);

  expect((await restart(source, 'restart-dry-run')).refusals).toMatchObject([
    { kind: 'REJECTED', message: expect.stringContaining("the timers or the task of 'pay'") },
  ]);
});

test('a case counts as entered again if another instance with its business ID ran beside it', async () => {
  const { product, start, cancel, restart } = await installed('pay: serviceTask type=pay');
  const isReused = async (key: string) =>
    (await restart(key, 'restart-dry-run')).differences.some(({ kind }) => kind === 'BUSINESS_ID_REUSED');
  const twice = async (businessId: string) => [await start({ businessId }), await start({ businessId })];
  const [[first], [, duplicate], both] = [await twice('A'), await twice('B'), await twice('C')];
  await product.advance(1000);
  for (const key of [first, duplicate, ...both]) await cancel(key);

  expect([await isReused(first), await isReused(duplicate)]).toEqual([true, true]);
  expect([await isReused(both[0]), await isReused(both[1])]).toEqual([true, false]);
  const successor = (await restart(both[1])).processInstanceKey;
  await cancel(successor);
  expect(await isReused(successor)).toBe(false);
});

test('an input keeps its secret, and a text that only looks like one gets none', async () => {
  const { start, cancel, restart, events } = await installed(
    'pay: serviceTask type=pay in.token="=camunda.secrets.BANK" in.note="=text" in.attempt="=uuid()"',
  );
  const source = await start({ variables: { text: 'camunda.secrets.BANK' } });
  await cancel(source);

  const key = keyFromText((await restart(source)).processInstanceKey);

  const variablesOf = (instance: number) =>
    events('VARIABLE', 'CREATED')
      .filter(({ value }) => value.processInstanceKey === instance)
      .map(({ value: { name, value, secretPlaces } }) => ({ name, value, secretPlaces }));
  expect(variablesOf(key)).toEqual(variablesOf(keyFromText(source)));
  expect(variablesOf(key).filter(({ secretPlaces }) => secretPlaces.length > 0)).toMatchObject([
    { name: 'token' },
  ]);
});
