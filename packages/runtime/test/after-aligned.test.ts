/** Periodic timers move towards the same moments. */
import { expect, test } from 'vitest';
import { afterAligned, VirtualRuntime } from '../src/index.js';

function firings(runtime: Pick<VirtualRuntime, 'after' | 'now' | 'monotonicMs'>, periodMs: number): number[] {
  const times = [runtime.monotonicMs()];
  const repeat = () =>
    afterAligned(runtime, periodMs, () => {
      times.push(runtime.monotonicMs());
      repeat();
    });
  repeat();
  return times;
}

function intervalsOf(times: readonly number[]): number[] {
  return times.slice(1).map((time, index) => time - times[index]);
}

test.each([250, 1000, 3000])('a timer of %i ms reaches the full second, and is never late', (periodMs) => {
  const runtime = new VirtualRuntime({ startMs: 1_700_000_000_987 });
  const times = firings(runtime, periodMs);

  for (let count = 0; count < 12; count += 1) runtime.runNext();

  expect(runtime.now() % Math.min(periodMs, 1000)).toBe(0);
  expect(Math.max(...intervalsOf(times))).toBe(periodMs);
  expect(Math.min(...intervalsOf(times))).toBeGreaterThanOrEqual(0.9 * periodMs);
});

test('a clock that stands still does not make it fire much more often', () => {
  const runtime = new VirtualRuntime();
  const pinned = {
    now: () => 900,
    monotonicMs: () => runtime.monotonicMs(),
    after: runtime.after.bind(runtime),
  };
  const times = firings(pinned, 1000);

  for (let count = 0; count < 3; count += 1) runtime.runNext();

  expect(intervalsOf(times)).toEqual([900, 900, 900]);
});
