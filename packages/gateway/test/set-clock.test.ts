// What the commands of the clock send to the partition, and what they make of its response.
import { MAX_EPOCH_MS } from '@grevy/protocol';
import { expect, it, vi } from 'vitest';
import { addToClock, readClock, setClock } from '../src/commands/set-clock.js';
import { noAnswerWithin, permissionDenied, RejectionError } from '../src/errors.js';

const NOW_MS = 1_000_000;
const HOUR_MS = 3_600_000;

function partition(respond = (command) => command) {
  const sendTo = vi.fn(async (_partitionId, command) => respond(command));
  const services = { commands: { sendTo }, runtime: { now: () => NOW_MS } };
  return { sendTo, execute: async (command, request) => command.execute(request, {}, services) };
}

it.each([
  [undefined, 'RESET', 0],
  [0n, 'PIN', 0],
  [BigInt(MAX_EPOCH_MS), 'PIN', MAX_EPOCH_MS],
])('sends the timestamp %s as %s', async (timestamp, intent, time) => {
  expect(await partition().execute(setClock, { timestamp })).toMatchObject({ intent, value: { time } });
});

it.each([
  ['PT1H', HOUR_MS],
  ['-P2D', -48 * HOUR_MS],
  ['P1DT2H3M4.5S', 26 * HOUR_MS + 184_500],
  ['PT-1H-30M', -1.5 * HOUR_MS],
  [`PT${MAX_EPOCH_MS / 1000}S`, MAX_EPOCH_MS],
])('adds %s to a clock that runs', async (offset, offsetMs) => {
  expect(await partition().execute(addToClock, { offset })).toBe(NOW_MS + offsetMs);
});

it('reports the time of a pinned clock', async () => {
  const { execute } = partition(() => ({ intent: 'PINNED', value: { time: 7, offset: 0 } }));
  expect([await execute(addToClock, { offset: 'PT1S' }), await execute(readClock)]).toEqual([7, 7]);
});

it('sends nothing for a timestamp or an offset that is invalid', async () => {
  const { execute, sendTo } = partition();
  for (const timestamp of [-1n, BigInt(MAX_EPOCH_MS) + 1n])
    await expect(execute(setClock, { timestamp })).rejects.toThrow('must be from 0 to');
  for (const offset of ['', 'P', 'PT', 'P1M', '1h', 'P999999999D', 'P-999999999D'])
    await expect(execute(addToClock, { offset })).rejects.toThrow('ISO 8601 duration');
  expect(sendTo).not.toHaveBeenCalled();
});

it('denies the permission only if the clock is not controlled', async () => {
  const failureOf = (error) =>
    partition(() => Promise.reject(error))
      .execute(readClock)
      .catch((thrown) => thrown);
  const other = new RejectionError('QUERY', 'INVALID_ARGUMENT', 'No.');
  expect(await failureOf(other)).toBe(other);
  const timeout = noAnswerWithin(1);
  expect(await failureOf(timeout)).toBe(timeout);
  expect(await failureOf(new RejectionError('QUERY', 'INVALID_STATE', 'Not controlled.'))).toEqual(
    permissionDenied('Not controlled.'),
  );
});
