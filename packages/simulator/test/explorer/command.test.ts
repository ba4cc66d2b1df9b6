/** The options and the summary of `npm run explore`. */
import { expect, test } from 'vitest';
import { parseRunOptions } from '../../src/explorer/command/run-options.js';
import { Summary } from '../../src/explorer/command/summary.js';
import { crashedExploration } from '../../src/explorer/exploration.js';

test('given no options, then new seeds run for a minute and findings are shrunk', () => {
  const runs = [parseRunOptions([]), parseRunOptions([]), parseRunOptions([])];

  expect(runs[0]).toMatchObject({ durationMs: 60_000, seedCount: Infinity, shrinks: true });
  expect(new Set(runs.map(({ firstSeed }) => firstSeed)).size).toBeGreaterThan(1);
});

test('given a number of seeds, then the time is not limited', () => {
  expect(parseRunOptions(['--first', '7', '--seeds', '3', '--workers', '1', '--no-shrink'])).toEqual({
    durationMs: Infinity,
    seedCount: 3,
    firstSeed: 7,
    threads: 1,
    shrinks: false,
    hasRoundTrips: false,
  });
});

test.each([
  ['--seeds', '0'],
  ['--workers', '1.5'],
  ['--minutes', 'soon'],
  ['--seed', '1'],
])('given %s %s, then the option is rejected by name', (name, value) => {
  expect(() => parseRunOptions([name, value])).toThrow(name);
});

test('given findings that differ only in their values, then they count as one', () => {
  const summary = new Summary();
  const messages = ['No job 12', 'No timer 12', 'No job 34'];

  const areNew = messages.map((message, index) =>
    summary.add(crashedExploration(index + 1, new Error(message))),
  );

  expect(areNew).toEqual([true, true, false]);
  expect(summary.format(0)).toMatch(
    /failed: 3, broken rules: 2\n {2}2 × .*No job … \(seeds 1, 3\)\n {2}1 × /,
  );
});
