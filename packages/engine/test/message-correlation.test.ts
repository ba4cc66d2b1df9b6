// A correlation ends once, with its true outcome, whatever happens while its message is on the way (spec 30 §11).
import { NO_KEY, subscriptionPartition } from '@grevy/protocol';
import { expect, test } from 'vitest';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { TestCluster } from '@grevy/test-support/engine/test-cluster';

/** Two processes wait on partition 1 for a message of partition 2, which is held on its way to them. */
function correlating() {
  const cluster = new TestCluster(2);
  const [instances, messages] = cluster.partitions;
  expect(subscriptionPartition('a', 2)).toBe(2);
  const keys = ['first', 'second'].map((id) => {
    const model = `process ${id}
      start: startEvent
      wait: intermediateCatchEvent onMessage=paid correlationKey="=order"
      f1: start -> wait`.replaceAll('      ', '  ');
    instances.deploy([{ resourceName: `${id}.bpmn`, resource: Buffer.from(modelToXml(model)) }]);
    return instances.create(id, '{"order":"a"}').record.value.processInstanceKey;
  });
  cluster.deliver();
  cluster.hold();
  expect(
    messages.send('MESSAGE_CORRELATION', 'CORRELATE', NO_KEY, { name: 'paid', correlationKey: 'a' }),
  ).toBeUndefined();
  const cancel = (key) => instances.send('PROCESS_INSTANCE', 'CANCEL', key, {});
  const outcomes = () => {
    cluster.release();
    expect(messages.state.messageCorrelations.size).toBe(0);
    return messages.records
      .filter(({ valueType, intent }) => valueType === 'MESSAGE_CORRELATION' && intent.endsWith('CORRELATED'))
      .map(({ intent, value }) => [intent, value.processInstanceKey]);
  };
  const responses = () =>
    messages.responses.map(({ record }) => [record.intent, record.value.processInstanceKey]);
  return { cluster, keys, cancel, outcomes, responses };
}

test.each([
  ['the first instance that acknowledges', 0],
  ['the second instance if the first has ended', 1],
  ['nobody if both have ended', 2],
])('it names %s', (_title, canceled) => {
  const { keys, cancel, outcomes, responses } = correlating();
  keys.slice(0, canceled).forEach(cancel);
  const expected = [canceled < 2 ? ['CORRELATED', keys[canceled]] : ['NOT_CORRELATED', NO_KEY]];
  expect(outcomes()).toEqual(expected);
  expect(responses()).toEqual(expected);
});

test('a rejection ends it, also before the subscription is deleted', () => {
  const { cluster, keys, cancel, outcomes } = correlating();
  keys.forEach(cancel);
  cluster.lose();
  cluster.repeatUnanswered();
  expect(outcomes()).toEqual([['NOT_CORRELATED', NO_KEY]]);
});

test('a new leader finishes it', () => {
  const { cluster, keys, outcomes } = correlating();
  cluster.restart(2);
  expect(outcomes()).toEqual([['CORRELATED', keys[0]]]);
});
