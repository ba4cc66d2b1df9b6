// Restarts where they meet settings, time, failovers and secrets (spec 30 §7.6).
// @module-tag long
import { keyFromText, partitionOfKey } from '@grevy/protocol';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, onTestFinished, test } from 'vitest';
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
