// Commands between partitions take effect exactly once, however the links treat them and whenever leaders are lost.
import { EMPTY_DOCUMENT, FEATURE_LEVELS, NO_KEY, subscriptionPartition } from '@grevy/protocol';
import { seededRandom } from '@grevy/runtime';
import { describe, expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { DELIVERY_WINDOW_BYTES } from '../../src/limits.js';
import { ReplicatedCluster } from './replicated-cluster.js';

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

const LISTENER = `process listener
  start: startEvent
  wait: intermediateCatchEvent onMessage=close correlationKey="=id"
  f1: start -> wait
  notes: subProcess triggeredByEvent=true {
    noted: startEvent interrupting=false onMessage=note correlationKey="=id"
  }
  alarms: subProcess triggeredByEvent=true {
    alarmed: startEvent interrupting=false signal=alarm
  }`;

/** A correlation key whose messages are on partition 1. */
const ID = ['a', 'b', 'c', 'd'].find((id) => subscriptionPartition(id, 2) === 1) ?? '';

const resourceOf = (model: string) => ({
  resourceName: 'model.bpmn',
  resource: Buffer.from(modelToXml(model)),
});

/** Two partitions, with instances of the listener on the second and their messages on the first. */
function listening({ instances = 1, seed = 1 } = {}) {
  const random = seededRandom(seed);
  const roll = (below: number) => Math.floor(random() * below);
  const cluster = new ReplicatedCluster(2, roll);
  const [first, second] = [cluster.partition(1), cluster.partition(2)];
  first.deploy([resourceOf(LISTENER)]);
  cluster.deliver();
  for (let count = 0; count < instances; count += 1) second.create('listener', JSON.stringify({ id: ID }));
  cluster.pass(1000);
  return {
    cluster,
    first,
    second,
    roll,
    publish(name: string, variables: object = {}) {
      const message = { name, correlationKey: ID, timeToLive: DAY_MS, variables: JSON.stringify(variables) };
      const answer = first.send('MESSAGE', 'PUBLISH', NO_KEY, message as never);
      cluster.deliver();
      return answer;
    },
    broadcast(variables: object = {}) {
      const signal = { signalName: 'alarm', variables: JSON.stringify(variables) };
      first.send('SIGNAL', 'BROADCAST', NO_KEY, signal as never);
      cluster.deliver();
    },
    /** The variables with which an event of the listeners was triggered, in order. */
    triggers: (elementId: string) =>
      second.records.flatMap(({ valueType, intent, value }) =>
        valueType === 'PROCESS_EVENT' && intent === 'TRIGGERING' && value.targetElementId === elementId
          ? [JSON.parse(value.variables)]
          : [],
      ),
  };
}

describe('a partition that is late', () => {
  it('gets each message and each signal once, also if it restarts afterwards', () => {
    const { cluster, second, publish, broadcast, triggers } = listening();

    second.pause();
    publish('note', { number: 1 });
    publish('note', { number: 2 });
    broadcast({ number: 1 });
    cluster.pass(3 * MINUTE_MS);
    // It processes the first message, and the second one is lost with its leader.
    cluster.delaysOf = ({ partitionId }) => (partitionId === 2 ? [] : [0]);
    second.resume();
    cluster.pass(1000);
    second.loseLeader();
    cluster.heal();
    cluster.pass(3 * MINUTE_MS);

    expect(triggers('noted')).toEqual([{ number: 1 }, { number: 2 }]);
    expect(triggers('alarmed')).toEqual([{ number: 1 }]);
  });

  it('writes the same records as one that is on time', { tags: 'long' }, () => {
    const recordsAfter = (lateMs: number) => {
      const { cluster, first, second, broadcast } = listening();
      second.pause();
      broadcast();
      cluster.pass(lateMs);
      second.resume();
      cluster.pass(MINUTE_MS);
      return [...first.records, ...second.records].map(({ position, intent, key }) => [
        position,
        intent,
        key,
      ]);
    };

    expect(recordsAfter(5 * MINUTE_MS)).toEqual(recordsAfter(0));
  });
});

it(
  'gives a message to one instance of a process, although its acknowledgement is lost',
  { tags: 'long' },
  () => {
    const { cluster, publish, triggers } = listening({ instances: 2 });

    cluster.delaysOf = ({ partitionId }) => (partitionId === 1 ? [] : [0]);
    publish('close');
    cluster.pass(2 * MINUTE_MS);
    cluster.heal();
    cluster.pass(2 * MINUTE_MS);

    expect(triggers('wait')).toHaveLength(1);
  },
);

tableTest([1, 2, 3, 4, 5, 6])(
  'delivers all once and in order over faulty links, with failovers (seed %i)',
  (seed) => {
    const { cluster, first, second, roll, publish, broadcast, triggers } = listening({ seed });
    const numbers = Array.from({ length: 12 }, (_, number) => ({ number }));

    cluster.delaysOf = () => Array.from({ length: roll(3) }, () => (roll(2) === 0 ? 0 : roll(MINUTE_MS)));
    for (const variables of numbers) {
      publish('note', variables);
      broadcast(variables);
      first.deploy([resourceOf(`process p${variables.number}\n start: startEvent`)]);
      const resourceKey = first.state.latestProcess(`p${variables.number}`, '<default>')?.value
        .processDefinitionKey;
      first.send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey } as never);
      cluster.pass(roll(20_000));
      if (roll(2) === 0) cluster.partition(1 + roll(2)).loseLeader();
      else cluster.restart(1 + roll(2));
    }
    cluster.heal();
    cluster.pass(3 * MINUTE_MS);

    expect(triggers('noted')).toEqual(numbers);
    expect(triggers('alarmed')).toEqual(numbers);
    const eventKeys = (partition: typeof first, valueType: string, intent: string) =>
      partition.records
        .filter((record) => record.valueType === valueType && record.intent === intent)
        .map(({ key }) => key);
    expect(eventKeys(second, 'DEPLOYMENT', 'CREATED')).toEqual(eventKeys(first, 'DEPLOYMENT', 'CREATED'));
    expect(eventKeys(second, 'RESOURCE_DELETION', 'DELETED')).toEqual(
      eventKeys(first, 'RESOURCE_DELETION', 'DELETED'),
    );
    expect(eventKeys(second, 'RESOURCE_DELETION', 'DELETED')).toHaveLength(numbers.length);
    expect([...first.differences, ...second.differences]).toEqual([]);
  },
);

it('repeats a deletion that a partition has rejected, until its instances have ended', () => {
  const { cluster, first, second, publish } = listening();
  const resourceKey = first.state.latestProcess('listener', '<default>')?.value.processDefinitionKey;

  first.send('RESOURCE_DELETION', 'DELETE', NO_KEY, { resourceKey } as never);
  cluster.pass(5000);
  expect(second.state.processDefinitions.size).toBe(1);
  publish('close');
  cluster.pass(MINUTE_MS);

  expect(second.state.processDefinitions.size).toBe(0);
  expect(first.state.pendingDistributions.size).toBe(0);
});

describe('the outbox', () => {
  it('is emptied with the next command, and then the partitions are silent', () => {
    const { cluster, first, second, broadcast } = listening();
    broadcast();
    cluster.pass(MINUTE_MS);

    for (const partition of [first, second]) partition.create('unknown', EMPTY_DOCUMENT);
    let sent = 0;
    cluster.delaysOf = () => {
      sent += 1;
      return [0];
    };
    cluster.pass(MINUTE_MS);

    for (const { state } of [first, second]) expect(state.tables.dump().get('outbox-entries')?.size).toBe(0);
    expect(sent).toBe(0);
  });

  it(
    'does not write large variables to the log once more, and sends them a window at a time',
    { tags: 'long' },
    () => {
      const { cluster, first, second, broadcast } = listening({ instances: 0 });
      const text = 'x'.repeat(DELIVERY_WINDOW_BYTES / 6);
      const signalsOf = () =>
        second.records.filter(({ valueType, intent }) => valueType === 'SIGNAL' && intent === 'BROADCAST');

      second.pause();
      for (let count = 0; count < 4; count += 1) broadcast({ text });
      expect(signalsOf().length).toBeLessThan(4);
      second.resume();
      cluster.pass(1000);

      expect(
        signalsOf().map(({ value }) => 'variables' in value && value.variables.length > text.length),
      ).toEqual(Array(4).fill(true));
      // The signal and the start of its distribution have the variables.
      expect(first.largestBatchBytes).toBeLessThan(2.1 * text.length);
    },
  );
});

describe('after a partition has lost the end of its log', () => {
  it.each([1, 2])('later commands are still delivered (partition %i)', (partitionId) => {
    const { cluster, broadcast, triggers } = listening();
    const damaged = cluster.partition(partitionId);
    const { batchCount } = damaged;
    for (const number of [1, 2, 3]) broadcast({ number });
    cluster.pass(1000);

    damaged.loseLogFrom(batchCount);
    broadcast({ number: 4 });
    cluster.pass(10_000);

    expect(triggers('alarmed').at(-1)).toEqual({ number: 4 });
  });
});

describe('after an upgrade from a release without the outbox', () => {
  it('what that release has lost is repeated', () => {
    const { cluster, publish, broadcast, triggers } = listening();
    cluster.delaysOf = () => [];
    publish('note', { number: 1 });
    broadcast({ number: 1 });
    for (const partition of cluster.partitions) partition.restartOnLogOf(FEATURE_LEVELS.INITIAL);
    cluster.heal();
    broadcast({ number: 2 });
    cluster.pass(2 * MINUTE_MS);

    expect(triggers('noted')).toEqual([{ number: 1 }]);
    expect(triggers('alarmed')).toEqual([{ number: 2 }, { number: 1 }]);
  });
});
