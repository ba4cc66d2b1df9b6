/** Clients that stand still, at a breakpoint or on a laptop that sleeps: nothing comes from them, and nothing is closed. */
import { VALUE_TYPES, makeKey } from '@grevy/protocol';
import { VirtualRuntime } from '@grevy/runtime';
import { expect, test } from 'vitest';
import { jobAnswer } from './answers.js';
import { givenGateway } from '@grevy/test-support/gateway/gateway-client';
import { until } from '@grevy/test-support/waiting/until';

test('a client that stands still for an hour keeps its connection, its calls and its streams', async () => {
  const runtime = new VirtualRuntime();
  const { bus, client, gateway } = await givenGateway({ runtime });
  const stream = client.open('StreamActivatedJobs', { type: 'work', worker: 'w', timeout: '60000' });
  let answer: () => void = () => undefined;
  bus.script = ({ key }) => new Promise((resolve) => (answer = () => resolve(jobAnswer(key))));
  const call = client.call('CompleteJob', { jobKey: '2251799813685250' });
  await until(() => gateway.load.openJobStreams === 1 && bus.commands.length === 1);

  // No byte of the client is read meanwhile.
  runtime.advance(3_600_000);

  answer();
  expect(await call).toEqual({});
  const job = VALUE_TYPES.JOB.value.create({ type: 'work', retries: 3 });
  expect(await [...bus.jobStreams][0]?.push({ key: makeKey(1, 7), job })).toBe(true);
  expect(await stream.received(1)).toMatchObject([{ type: 'work' }]);
});
