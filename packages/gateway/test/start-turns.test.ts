import { expect, test } from 'vitest';
import { START_TURNS } from '../src/limits.js';
import { StartTurns } from '../src/routing/start-turns.js';

function gateway(partitionCount = 3, startMs = 1_800_000_000_000) {
  const clock = { nowMs: startMs, now: () => clock.nowMs };
  const down = new Set();
  const table = {
    ids: Array.from({ length: partitionCount }, (_, index) => index + 1),
    isEligible: (id) => !down.has(id),
  };
  const turns = new StartTurns(clock);
  const start = (perSecond, seconds) =>
    Array.from({ length: perSecond * seconds }, () => {
      const partitionId = turns.next(table);
      clock.nowMs += 1_000 / perSecond;
      return partitionId;
    });
  return { clock, down, turns, start };
}

const distinct = (partitionIds) => new Set(partitionIds).size;
const countsOf = (partitionIds) =>
  [...Map.groupBy(partitionIds, (id) => id).values()].map(({ length }) => length);

function steadyGateway(perSecond = 4) {
  const steady = gateway();
  steady.start(perSecond, 15);
  return steady;
}

test('the first starts go round robin, and so do those after a pause', () => {
  const { clock, start } = gateway();
  expect(start(4, 15).slice(-6)).toEqual([1, 2, 3, 1, 2, 3]);
  clock.nowMs += START_TURNS.maxMs;

  expect(distinct(start(4, 1))).toBe(3);
});

test.each([1, 4, 50])('a steady stream of %i a second goes to one partition at a time', (perSecond) => {
  const { start } = steadyGateway(perSecond);

  const turns = [1, 2, 3].map(() => [...new Set(start(perSecond, 5))]);

  expect(turns.sort()).toEqual([[1], [2], [3]]);
});

test('gateways that have begun at different times choose the same partition', () => {
  const [one, other] = [steadyGateway(), gateway(3, 1_800_000_000_000 - 20_000)];
  other.start(8, 35);

  expect([...new Set([...one.start(4, 5), ...other.start(8, 5)])]).toHaveLength(1);
});

test.each([2, 3, 5, 12, 24])('%i partitions get the same number of starts in a minute', (count) => {
  const { start } = gateway(count);
  start(20, 17);

  expect(countsOf(start(20, 60))).toEqual(Array(count).fill(1_200 / count));
});

test('a burst uses all partitions, also in the turns that follow', () => {
  const { start } = steadyGateway();

  for (const turn of [start(200, 5), start(200, 5)]) expect(Math.min(...countsOf(turn))).toBeGreaterThan(300);
});

test('a stream above the limit stays spread', () => {
  expect(distinct(steadyGateway(100).start(100, 1).slice(0, 3))).toBe(3);
});

test('a slow start spreads the stream until it has been steady again', () => {
  const { turns, start } = steadyGateway();
  turns.took(START_TURNS.slowStartMs);
  expect(distinct(start(4, 1))).toBe(1);

  turns.took(START_TURNS.slowStartMs + 1);

  expect([start(4, 4), start(4, 5), start(4, 5), start(4, 5)].map(distinct)).toEqual([3, 3, 3, 1]);
});

test("the other partitions share the starts while the turn's partition has no leader", () => {
  const { down, start } = steadyGateway();
  const [ofTurn] = start(4, 1);
  down.add(ofTurn);

  const others = start(4, 2);

  expect([countsOf(others), others.includes(ofTurn)]).toEqual([[4, 4], false]);
});
