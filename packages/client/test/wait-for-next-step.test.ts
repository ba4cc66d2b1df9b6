// A long wait consists of short requests, against a mock gateway in virtual time.
import { setImmediate } from 'node:timers/promises';
import { sleep, VirtualRuntime } from '@grevy/runtime';
import { expect, it } from 'vitest';
import { GatewayError, GrevyClient } from '../src/index.js';

const DEADLINE_MS = 310_000;
const failure = (code, description = '') => new GatewayError('WaitForNextStep', code, description);

/** @param respond gives a status or an error for the time of a request */
async function waitWith(respond, options = {}) {
  const runtime = new VirtualRuntime();
  const startMs = runtime.monotonicMs();
  const elapsedMs = () => runtime.monotonicMs() - startMs;
  const holds = [];
  const restCall = async (_name, { body }) => {
    const status = respond(elapsedMs());
    holds.push(JSON.parse(body).requestTimeout);
    if (status instanceof Error) throw status;
    if (status === 'TIMEOUT') await sleep(runtime, holds.at(-1));
    return Buffer.from(JSON.stringify({ status, variables: {} }));
  };
  const client = new GrevyClient({ runtime, transport: { restCall }, environment: {}, ...options });
  let result;
  const settle = ({ status, code }) => (result = { outcome: status ?? code, endMs: elapsedMs(), holds });
  client.waitForNextStep({ processInstanceKey: '1', requestTimeout: DEADLINE_MS }).then(settle, settle);
  for (await setImmediate(); result === undefined; await setImmediate()) await runtime.advance(1_000);
  return result;
}

it('sends short requests until its deadline', async () => {
  expect(await waitWith(() => 'TIMEOUT')).toEqual({
    outcome: 'TIMEOUT',
    endMs: DEADLINE_MS,
    holds: [...Array(12).fill(25_000), 10_000],
  });
});

it.each([
  ['UNAVAILABLE'],
  ['DEADLINE_EXCEEDED'],
  ['RESOURCE_EXHAUSTED'],
  ['UNAUTHENTICATED', 'The bearer token of this stream has expired'],
])('outlasts minutes of %s', async (...error) => {
  expect((await waitWith((ms) => (ms < 200_000 ? failure(...error) : 'COMPLETED'))).outcome).toBe(
    'COMPLETED',
  );
});

it('fails at its deadline if the gateway stays down', async () => {
  expect(await waitWith((ms) => (ms === 0 ? 'TIMEOUT' : failure('UNAVAILABLE')))).toMatchObject({
    outcome: 'UNAVAILABLE',
    endMs: DEADLINE_MS,
  });
});

it.each([
  ['UNAUTHENTICATED', {}],
  ['PERMISSION_DENIED', {}],
  ['UNAVAILABLE', { retry: false }],
])('fails at once with %s and the options %j', async (outcome, options) => {
  expect(await waitWith(() => failure(outcome), options)).toMatchObject({ outcome, holds: { length: 1 } });
});
