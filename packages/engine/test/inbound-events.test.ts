// The message of a connector reaches only the inbound elements that have accepted its event (ADR 160).
import {
  inboundFingerprintOf,
  NO_INBOUND_EVENT,
  NO_KEY,
  noSubscriptionReason,
  subscriptionPartition,
} from '@grevy/protocol';
import { expect, it } from 'vitest';
import { processXml } from '@grevy/test-support/connectors/connector-models';
import { catchEvent, message, startEvent, webhook } from '@grevy/test-support/connectors/inbound-models';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';

const OPEN = webhook('paid');
const GUARDED = webhook('paid', { 'inbound.auth.type': 'APIKEY', 'inbound.auth.apiKey': 'key' });
const ORDER = ['a', 'b'].find((key) => subscriptionPartition(key, 2) === 2);

/** An instance of the open version waits on partition 1 for a message of partition 2. */
function scene() {
  const cluster = new TestCluster(2);
  const [instances, messages] = [cluster.partition(1), cluster.partition(2)];
  const events = (valueType: string, intent: string) =>
    instances.records.filter(
      (each) => each.recordType === 'EVENT' && each.valueType === valueType && each.intent === intent,
    );
  const deploy = (properties: Record<string, string>) => {
    const xml = processXml('p', catchEvent('hook', properties, 'paid'), message('paid', '=order'));
    instances.deploy([{ resourceName: 'p.bpmn', resource: new TextEncoder().encode(xml) }]);
    cluster.deliver();
    return events('PROCESS', 'CREATED').at(-1).key;
  };
  deploy(OPEN);
  instances.create('p', JSON.stringify({ order: ORDER }));
  cluster.deliver();
  const targetProcessDefinitionKey = deploy(GUARDED);
  const { processInstanceKey } = events('PROCESS_INSTANCE_CREATION', 'CREATED')[0].value;
  return {
    cluster,
    received: () => events('PROCESS_MESSAGE_SUBSCRIPTION', 'CORRELATED').map(({ value }) => value.variables),
    migrate: () =>
      instances.send('PROCESS_INSTANCE_MIGRATION', 'MIGRATE', processInstanceKey, {
        processInstanceKey,
        targetProcessDefinitionKey,
        mappingInstructions: [{ sourceElementId: 'hook', targetElementId: 'hook' }],
      }),
    publish: (properties: Record<string, string>, variables: string, timeToLive = 60_000) =>
      messages.send('MESSAGE', 'PUBLISH', NO_KEY, {
        name: 'paid',
        correlationKey: ORDER,
        timeToLive,
        variables,
        inbound: { ...NO_INBOUND_EVENT, fingerprints: [inboundFingerprintOf(properties)] },
      }),
  };
}

it.each([0, 60_000])(
  'declines a message that was under way during a migration (time to live: %i)',
  (timeToLive) => {
    const { cluster, migrate, publish, received } = scene();
    cluster.hold();
    publish(OPEN, '{"by":"stranger"}', timeToLive);
    migrate();
    cluster.release();
    cluster.heal();
    expect(received()).toEqual([]);

    publish(GUARDED, '{"by":"partner"}');
    cluster.heal();
    expect(received()).toEqual(['{"by":"partner"}']);
  },
);

it.each([
  ['excludes that element too', ['b'], 'rejected'],
  ['reaches that element', [], 'accepted'],
])(
  'given an ID whose message has excluded an element, when the next one %s (%j), then it is %s',
  (_, excluded, kind) => {
    const partition = new TestCluster(1).partition(1);
    const publish = (excludedFingerprints: readonly string[]) =>
      partition.send('MESSAGE', 'PUBLISH', NO_KEY, {
        name: 'paid',
        correlationKey: ORDER,
        messageId: 'event-1',
        timeToLive: 60_000,
        inbound: { ...NO_INBOUND_EVENT, fingerprints: ['a', 'b'], excludedFingerprints },
      }).kind;

    expect([publish(['b']), publish(excluded)]).toEqual(['accepted', kind]);
  },
);

it('gives a migrated instance the buffered message that only its new version has accepted', () => {
  const { cluster, migrate, publish, received } = scene();
  publish(GUARDED, '{"by":"partner"}');
  cluster.deliver();
  expect(received()).toEqual([]);

  migrate();
  cluster.deliver();
  expect(received()).toEqual(['{"by":"partner"}']);
});

it.each([
  ['a start event', startEvent('hook', GUARDED, 'paid'), message('paid')],
  ['a waiting instance', catchEvent('hook', GUARDED, 'paid'), message('paid', '=order')],
])('invents no reason when %s has not accepted the event of a correlation', (_, elements, definition) => {
  const cluster = new TestCluster(1);
  const partition = cluster.partition(1);
  const resource = new TextEncoder().encode(processXml('p', elements, definition));
  partition.deploy([{ resourceName: 'p.bpmn', resource }]);
  partition.create('p', '{"order":"a"}');
  cluster.deliver();

  const response = partition.send('MESSAGE_CORRELATION', 'CORRELATE', NO_KEY, {
    name: 'paid',
    correlationKey: 'a',
    businessId: 'order-1',
    inbound: { ...NO_INBOUND_EVENT, fingerprints: [inboundFingerprintOf(OPEN)] },
  });

  expect(response.reason).toBe(noSubscriptionReason({ name: 'paid', correlationKey: 'a' }));
});
