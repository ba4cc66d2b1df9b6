// A message without a time to live that is published right after the response to a resumption reaches the instance.
import { NO_KEY } from '@grevy/protocol';
import { settled } from '@grevy/test-support/broker/manual-clock';
import { PartitionFixture } from '@grevy/test-support/broker/partition-fixture';
import { correlationKeyOn } from '@grevy/test-support/broker/running-broker';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, test } from 'vitest';
import { DISTRIBUTION_TIMEOUT_MS } from '../../src/limits.js';

const MODEL = modelToXml(`process order
  start: startEvent
  paid: intermediateCatchEvent onMessage=paid correlationKey="=id"
  f1: start -> paid`);

/** The instance runs on partition 1, and has declined a message of partition `messagePartitionId`. */
async function suspendedInstance(messagePartitionId: number) {
  const partitions = await Promise.all(
    [1, 2].map((partitionId) => PartitionFixture.open({ partitionId, partitionCount: 2 })),
  );
  const [own] = partitions;
  const correlationKey = correlationKeyOn(messagePartitionId, 2);
  /** Lets the partitions exchange commands until the request has its response. */
  const exchanged = async (request) => {
    let outcome;
    void request.then((settledOutcome) => (outcome = settledOutcome));
    while ((await settled(), outcome === undefined)) deliver();
    return outcome;
  };
  const deliver = () => {
    for (const command of partitions.flatMap(({ sent }) => sent.splice(0)))
      partitions[command.partitionId - 1].partition.write([command]);
  };
  const quiet = async () => {
    while ((await settled(), partitions.some(({ sent }) => sent.length > 0))) deliver();
  };
  const publish = async () => {
    const message = { name: 'paid', correlationKey, timeToLive: 0 };
    const request = partitions[messagePartitionId - 1].send('MESSAGE', 'PUBLISH', NO_KEY, message);
    await settled();
    await exchanged(request);
    await quiet();
  };
  const resources = [{ resourceName: 'order.bpmn', resource: new TextEncoder().encode(MODEL) }];
  expect(await exchanged(own.send('DEPLOYMENT', 'CREATE', NO_KEY, { resources }))).toMatchObject({
    kind: 'accepted',
  });
  const creation = { bpmnProcessId: 'order', variables: JSON.stringify({ id: correlationKey }) };
  const { record } = await exchanged(own.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, creation));
  const { processInstanceKey } = record.value;
  const change = (intent) =>
    own.send('PROCESS_INSTANCE_SUSPENSION', intent, processInstanceKey, { processInstanceKey });
  await quiet();
  await exchanged(change('SUSPEND'));
  await publish();
  const isRunning = () => own.partition.engine.state.elementInstances.has(processInstanceKey);
  expect(isRunning()).toBe(true);
  return { own, exchanged, publish, isRunning, resume: () => change('RESUME') };
}

test.each([1, 2])('a message of partition %i is not lost after a resumption', async (partitionId) => {
  const { exchanged, publish, isRunning, resume } = await suspendedInstance(partitionId);

  expect(await exchanged(resume())).toMatchObject({ kind: 'accepted' });
  await publish();

  expect(isRunning()).toBe(false);
});

test.each([
  ['the partition of its messages is down', (own) => own.clock.advance(DISTRIBUTION_TIMEOUT_MS)],
  ['its own partition closes', (own) => own.partition.close()],
])('a resumption succeeds although %s', async (_, endWait) => {
  const { own, resume } = await suspendedInstance(2);
  const request = resume();
  expect(await Promise.race([request, settled()])).toBeUndefined();

  await endWait(own);

  expect(await request).toMatchObject({ kind: 'accepted' });
});
