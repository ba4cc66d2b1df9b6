// The progress of backups and restores, on a terminal and in a script's log.
import { afterEach, expect, it, vi } from 'vitest';
import { ProgressBar } from '../src/terminal/progress-bar.js';

afterEach(() => vi.useRealTimers());

async function outputOf({ isTTY = false, isWanted = true, durationMs = 25_000 }) {
  vi.useFakeTimers();
  const written: string[] = [];
  const bar = new ProgressBar('Restoring', isWanted, { isTTY, write: (text) => written.push(text) });
  bar.update(1e8, 4e8);
  const done = bar.during(new Promise((resolve) => setTimeout(resolve, durationMs)));
  await vi.advanceTimersByTimeAsync(60_000);
  await done;
  return written;
}

it('draws a bar on a terminal, and clears it at the end', async () => {
  expect(await outputOf({ isTTY: true, durationMs: 600 })).toEqual([
    '\r\u001B[2KRestoring [###---------] 100 of 400 MB (25 %), 0 s',
    '\r\u001B[2K',
  ]);
});

it('writes plain lines elsewhere, unless the work is short or the output is JSON', async () => {
  expect(await outputOf({})).toEqual([10, 20].map((time) => `Restoring: 100 of 400 MB (25 %), ${time} s\n`));
  expect([await outputOf({ durationMs: 5_000 }), await outputOf({ isWanted: false })]).toEqual([[], []]);
});

it('counts the items of work that blocks the thread', async () => {
  const now = vi.spyOn(performance, 'now').mockReturnValue(0);
  const written: string[] = [];
  const bar = new ProgressBar('Simulating', true, { isTTY: false, write: (text) => written.push(text) });

  await bar.during(() => {
    for (let done = 1; done <= 2_500; done += 1) {
      now.mockReturnValue(done * 10);
      bar.count(done, 2_500, 'path');
    }
  });

  expect(written).toEqual([
    'Simulating: 1,000 of 2,500 paths, 10 s\n',
    'Simulating: 2,000 of 2,500 paths, 20 s\n',
  ]);
  now.mockRestore();
});
