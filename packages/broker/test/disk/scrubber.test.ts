// When a store is scrubbed, and what the log and the metrics say about it (ADR 267).
import { VirtualRuntime } from '@grevy/runtime';
import { Registry } from '@prometheus-io/client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Scrubber } from '../../src/disk/scrubber.js';
import { FIRST_SCRUB_MS, SCRUB_PERIOD_MS, SCRUB_RETRY_MS } from '../../src/limits.js';

function scrubberOf(schedule?: object) {
  const [runtime, registry, verify, lines] = [
    new VirtualRuntime({ startMs: 0 }),
    new Registry(),
    vi.fn(),
    [],
  ];
  const logger = Object.fromEntries(
    ['debug', 'info', 'error'].map((level) => [level, (_, text) => lines.push(`${level}: ${text}`)]),
  );
  const store = { name: 'log', verify, isDamaged: () => false, schedule };
  const scrubber = new Scrubber([store], { registry, runtime, logger });
  onTestFinished(() => scrubber.close());
  /** @returns the number of scrubs so far, and whether the last one has failed */
  const after = async (ms: number) => {
    runtime.advance(ms);
    await new Promise(setImmediate);
    const { values } = await registry.getSingleMetric('grevy_storage_scrub_failed').get();
    return [verify.mock.calls.length, values[0].value];
  };
  return { scrubber, verify, lines, after };
}

it('retries a failed scrub soon, logs each cause once, and then rests for a day', async () => {
  const { verify, lines, after } = scrubberOf();
  for (const cause of ['EIO', 'EIO', 'Bad checksum']) verify.mockRejectedValueOnce(new Error(cause));

  expect([await after(FIRST_SCRUB_MS.log - 1), await after(1)]).toEqual([
    [0, 0],
    [1, 1],
  ]);
  for (const expected of [
    [2, 1],
    [3, 1],
    [4, 0],
  ])
    expect(await after(SCRUB_RETRY_MS)).toEqual(expected);
  expect([await after(SCRUB_PERIOD_MS - 1), await after(1)]).toEqual([
    [4, 0],
    [5, 0],
  ]);
  expect(lines).toEqual([
    'error: The scrub of the log has failed: EIO',
    'error: The scrub of the log has failed: Bad checksum',
    'info: The scrub of the log has found no damage',
    'debug: The scrub of the log has found no damage',
  ]);
});

it('follows the schedule of a store, except after a failure', async () => {
  const isDue = vi.fn(() => false);
  const { verify, after } = scrubberOf({ isDue });
  verify.mockRejectedValueOnce(new Error('EIO'));
  expect(await after(FIRST_SCRUB_MS.log)).toEqual([0, 0]);
  isDue.mockReturnValueOnce(true);
  for (const expected of [
    [1, 1],
    [2, 0],
    [2, 0],
  ])
    expect(await after(SCRUB_RETRY_MS)).toEqual(expected);
  isDue.mockReturnValueOnce(true);
  expect(await after(SCRUB_RETRY_MS)).toEqual([3, 0]);
});

it('takes a scrub that the shutdown interrupts for no failure', async () => {
  const { scrubber, verify, lines, after } = scrubberOf();
  verify.mockImplementation(() => (scrubber.close(), Promise.reject(new Error('Aborted'))));
  expect([await after(FIRST_SCRUB_MS.log), await after(SCRUB_PERIOD_MS), lines]).toEqual([
    [1, 0],
    [1, 0],
    [],
  ]);
});
