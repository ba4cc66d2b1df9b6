/** How long pushed jobs wait for space in the buffers of their clients. */
import { VALUE_TYPES, makeKey } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { ScriptedBus } from '@grevy/test-support/gateway/scripted-bus';
import { expect, test } from 'vitest';
import { ClientJobStreams } from '../src/jobs/client-job-streams.js';
import {
  MAX_BURST_PUSH_BYTES,
  MAX_PUSH_WAIT_MS,
  MAX_READING_PAUSE_MS,
  PUSH_QUEUE_CHECK_MS,
} from '../src/limits.js';

const settled = () => new Promise((resolve) => setImmediate(resolve));

/** A client whose buffer is full with one job, and which reads when the test says so. */
function newClient() {
  const receipts = [];
  return {
    gone: false,
    received: 0,
    get unreadBytes() {
      return receipts.length * (MAX_BURST_PUSH_BYTES + 1);
    },
    deliver: () => new Promise((resolve) => receipts.push(resolve)),
    fail: () => undefined,
    async read() {
      this.received += 1;
      receipts.shift()(true);
      await settled();
    },
    async disconnect() {
      this.gone = true;
      for (const receipt of receipts.splice(0)) receipt(false);
      await settled();
    },
  };
}

function given(timeoutMs = 60_000) {
  const runtime = new VirtualRuntime();
  const bus = new ScriptedBus();
  const feeds = { add: () => () => undefined, reported: () => undefined };
  const streams = new ClientJobStreams(
    bus,
    runtime,
    { activated: () => undefined, inject: async (job) => job },
    feeds,
    new Set(),
  );
  const join = () => {
    const client = newClient();
    streams.serve({ jobType: 'work', worker: 'w', timeoutMs, fetchVariables: [], tenantIds: [] }, client);
    return client;
  };
  const client = join();
  const [registered] = bus.jobStreams;
  /** For each job, whether it was taken; 'open' while the broker has no response. */
  const outcomes = [];
  const push = (count: number) => {
    for (let i = 0; i < count; i++) {
      const index = outcomes.push('open') - 1;
      const job = VALUE_TYPES.JOB.value.create({ type: 'work', retries: 3 });
      void registered
        .push({ key: makeKey(1, index + 1), job })
        .then((isTaken) => (outcomes[index] = isTaken));
    }
    return settled();
  };
  const pass = (ms: number) => {
    runtime.advance(ms);
    return settled();
  };
  return { streams, client, join, outcomes, push, pass };
}

test('jobs wait while their client reads, and reach it in order', async () => {
  const { client, outcomes, push } = given();
  await push(3);

  await client.read();
  expect(outcomes).toEqual([true, 'open', 'open']);
  await client.read();
  await client.read();
  expect(outcomes).toEqual([true, true, true]);
});

test('once a client has stopped reading, waiting jobs are yielded and later ones do not wait', async () => {
  const { outcomes, push, pass } = given();
  await push(2);

  await pass(MAX_READING_PAUSE_MS - 1);
  expect(outcomes).toEqual(['open', 'open']);
  await pass(PUSH_QUEUE_CHECK_MS);
  await push(1);
  expect(outcomes).toEqual(['open', false, false]);
});

test('jobs that a slow reader does not get to in time are yielded', async () => {
  const { client, outcomes, push, pass } = given();
  await push(6);

  for (let step = 0; step < 4; step++) {
    await pass(MAX_PUSH_WAIT_MS / 4);
    await client.read();
  }
  expect(outcomes).toEqual([true, true, true, true, false, false]);
});

test('a job with a short timeout waits for a tenth of it', async () => {
  const { outcomes, push, pass } = given(500);
  await push(2);

  await pass(49);
  expect(outcomes).toEqual(['open', 'open']);
  await pass(1);
  expect(outcomes).toEqual(['open', false]);
});

test('a client that joins gets a waiting job', async () => {
  const { join, outcomes, push, pass } = given();
  await push(2);

  const other = join();
  await pass(PUSH_QUEUE_CHECK_MS);
  await other.read();
  expect(outcomes).toEqual(['open', true]);
});

test('waiting jobs are yielded when their client disconnects', async () => {
  const { client, outcomes, push } = given();
  await push(3);

  await client.disconnect();
  expect(outcomes).toEqual([false, false, false]);
});

test('waiting jobs are yielded when the gateway closes', async () => {
  const { streams, outcomes, push } = given();
  await push(3);

  streams.close();
  await settled();
  expect(outcomes.slice(1)).toEqual([false, false]);
});
