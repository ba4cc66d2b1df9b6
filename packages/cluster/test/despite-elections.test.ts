// A restore outlasts the election that follows the restart of a broker, but no other error.
import { errors } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { despiteElections } from '../src/jetstream/despite-elections.js';
import { JetStreamError } from '../src/jetstream/jetstream-api.js';
import { TRANSFER_SILENCE_MS } from '../src/limits.js';
import { outcomeAfter, useFakeClock } from './mock-nats.js';

const { runtime } = useFakeClock();
const ELECTION_MS = 10_000;
const UNAVAILABLE = new JetStreamError(503, 10008, 'JetStream system temporarily unavailable');

function failingFor(durationMs: number, error: Error) {
  const untilMs = Date.now() + durationMs;
  return despiteElections(runtime, async () => {
    if (Date.now() < untilMs) throw error;
  });
}

test.each([
  UNAVAILABLE,
  new errors.TimeoutError(),
  new errors.RequestError('no responders', { cause: new errors.NoRespondersError('documents') }),
])('work continues after "$message"', async (error) => {
  expect(await outcomeAfter(2 * ELECTION_MS, failingFor(ELECTION_MS, error))).toBe('done');
});

test('a stream that stays without a leader ends the work', async () => {
  const work = failingFor(Infinity, UNAVAILABLE);
  expect(await outcomeAfter(TRANSFER_SILENCE_MS / 2, work)).toBe('pending');
  expect(await outcomeAfter(TRANSFER_SILENCE_MS, work)).toBe(UNAVAILABLE.message);
});

test.each([new JetStreamError(404, 10059, 'stream not found'), new Error('other records')])(
  '"$message" ends the work at once',
  async (error) => expect(await outcomeAfter(0, failingFor(ELECTION_MS, error))).toBe(error.message),
);
