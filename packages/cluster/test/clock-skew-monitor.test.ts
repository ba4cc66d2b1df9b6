import { expect, test } from 'vitest';
import { ClockSkewMonitor } from '../src/roles/clock-skew-monitor.js';

const NOW_MS = 1_700_000_000_000;

function watched(): { readonly clocks: ClockSkewMonitor; readonly warnings: readonly string[] } {
  const warnings: string[] = [];
  return { clocks: new ClockSkewMonitor((message) => warnings.push(message)), warnings };
}

test('given a clock that is ahead, then it is said once, and again when it was right in between', () => {
  const { clocks, warnings } = watched();
  clocks.heard(1, NOW_MS + 2500, NOW_MS);
  clocks.heard(1, NOW_MS + 2500, NOW_MS);
  expect(warnings).toEqual([expect.stringMatching(/clock of broker 1 is 2\.5 s ahead/)]);

  clocks.heard(1, NOW_MS, NOW_MS);
  clocks.heard(1, NOW_MS + 2500, NOW_MS);
  expect(warnings).toHaveLength(2);
});

test('given a heartbeat that was long on its way, or of a version that tells no time, then nothing is said', () => {
  const { clocks, warnings } = watched();
  clocks.heard(1, NOW_MS - 60_000, NOW_MS);
  clocks.heard(2, undefined, NOW_MS);
  expect(warnings).toEqual([]);
});
