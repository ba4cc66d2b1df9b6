import { expect, test } from 'vitest';
import { ShedStarts } from '../../src/flow-control/shed-starts.js';

const ORDER = { tenantId: '<default>', bpmnProcessId: 'order' };

/** Sheds and rejects ten starts a second during each wave, for two minutes, and returns what is reported in each second. */
function reportedDuring(waveSeconds: number, pauseSeconds: number, shed = new ShedStarts()) {
  return Array.from({ length: 120 }, (_, second) => {
    if (second % (waveSeconds + pauseSeconds) < waveSeconds)
      for (let tenth = 0; tenth < 10; tenth++) shed.add(ORDER, 'history', true, second * 1_000 + tenth * 100);
    return shed.current(second * 1_000 + 999)[0]?.rejectedForMs ?? 0;
  });
}

test.each([
  [120, 0],
  [2, 3],
  [5, 7],
  [12, 20],
])('waves of %i s with pauses of %i s count as one lasting rejection', (waveSeconds, pauseSeconds) => {
  const reported = reportedDuring(waveSeconds, pauseSeconds);

  expect(Math.max(...reported.slice(0, 59))).toBeLessThan(60_000);
  expect(Math.min(...reported.slice(66))).toBeGreaterThanOrEqual(60_000);
});

test.each([
  [1, 5],
  [3, 12],
  [25, 35],
])('bursts of %i s with pauses of %i s each count alone', (waveSeconds, pauseSeconds) => {
  expect(Math.max(...reportedDuring(waveSeconds, pauseSeconds))).toBeLessThan(waveSeconds * 1_000);
});

test('rejections end 30 s after the last one, although starts are still delayed', () => {
  const shed = new ShedStarts();
  reportedDuring(120, 0, shed);

  for (let second = 120; second <= 150; second++) shed.add(ORDER, 'history', false, second * 1_000);

  expect(shed.current(149_000)).toMatchObject([{ rejectedForMs: 119_900 }]);
  expect(shed.current(150_000)).toEqual([{ ...ORDER, reason: 'history', forMs: 150_000, rejectedForMs: 0 }]);
  expect(shed.current(180_000)).toEqual([]);
});
