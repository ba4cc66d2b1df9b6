// Confirmations, the progress line and durations.
import { PassThrough } from 'node:stream';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { confirm, confirmOnTerminal } from '../src/terminal/confirm.js';
import { durationText, parseDuration } from '../src/terminal/duration.js';
import { ProgressLine } from '../src/terminal/progress-line.js';
import { WorkerStatistics } from '../src/zbctl/worker-statistics.js';

afterEach(() => void vi.useRealTimers().restoreAllMocks());

describe('a confirmation', () => {
  function type(answer: string, redirected?: string) {
    for (const name of ['stdin', 'stderr'] as const)
      vi.spyOn(process, name, 'get').mockReturnValue(
        Object.assign(new PassThrough(), { isTTY: name !== redirected }),
      );
    process.stdin.write(`${answer}\n`);
  }

  it.each(['y', ' YES '])('is given by %j, and frees the input', async (answer) => {
    type(answer);
    await confirmOnTerminal('Delete', {});
    expect(String(process.stderr.read(process.stderr.readableLength))).toContain('Delete? [y/N]');
    expect(process.stdin.isPaused()).toBe(true);
  });

  it.each(['', 'n', 'yes, but', 'no way'])('is refused by %j', async (answer) => {
    type(answer);
    await expect(confirmOnTerminal('Delete', {})).rejects.toThrow('Nothing was changed');
  });

  it.each([
    [{ yes: true }, undefined],
    [{ json: true }, undefined],
    [{}, 'stdin'],
    [{}, 'stderr'],
  ])('is not asked for with %j, or when %s is redirected', async (options, redirected) => {
    type('n', redirected);
    await confirmOnTerminal('Delete', options);
    await expect(confirm('Delete', redirected !== undefined, 'Use --yes')).rejects.toThrow(
      'Delete? Use --yes',
    );
    expect(process.stderr.read()).toBeNull();
  });
});

describe('the progress line', () => {
  function open(terminal = {}, isWanted = true) {
    const written = [];
    const write = (text: string) => written.push(text.replace('\r\u001B[2K', '<'));
    return { written, line: new ProgressLine(isWanted, { isTTY: true, columns: 0, write, ...terminal }) };
  }

  it.each([
    [{ columns: 5 }, true, ['<abcd', '<', 'log', '<abcd', '<', 'end']],
    [{ isTTY: false }, true, ['log', 'end']],
    [{}, false, ['log', 'end']],
  ])('on %j, if wanted is %s, writes %j', (terminal, isWanted, expected) => {
    const { line, written } = open(terminal, isWanted);
    line.show('abcdef');
    line.show('abcdef');
    line.interrupted(() => written.push('log'));
    line.clear();
    line.interrupted(() => written.push('end'));
    expect(written).toEqual(expected);
  });

  it('counts seconds until the work fails', async () => {
    vi.useFakeTimers().advanceTimersByTime(7_000);
    const { line, written } = open();
    const outcome = line
      .during('Work', new Promise((_, reject) => setTimeout(reject, 1_500, 'Boom')))
      .catch(String);
    await vi.advanceTimersByTimeAsync(5_000);
    expect([await outcome, ...written]).toEqual(['Boom', '<Work (0 s)', '<Work (1 s)', '<']);
  });

  it('counts the jobs of a worker', () => {
    const { line, written } = open();
    const statistics = new WorkerStatistics(line);
    statistics.active(3);
    statistics.handled('failed');
    statistics.handled('unreported');
    expect(written).toEqual([
      '<0 active, 0 completed, 0 failed',
      '<3 active, 0 completed, 0 failed',
      '<3 active, 0 completed, 1 failed',
      '<3 active, 0 completed, 1 failed, 1 not reported',
    ]);
  });
});

it.each([
  ['0', 0, '0s'],
  ['1999us', 1, '1ms'],
  ['+1000ms', 1_000, '1s'],
  ['-1.5s', -1_500, '-1.5s'],
  ['2.3h', 8_280_000, '2h18m0s'],
  ['1.001s', 1_001, '1.001s'],
  ['.5h', 1_800_000, '30m0s'],
  ['1h5s', 3_605_000, '1h0m5s'],
])('the duration %s is %i ms, printed as %s', (text, ms, printed) => {
  expect([parseDuration(text), durationText(ms)]).toEqual([ms, printed]);
});

it.each([
  ['', 'invalid duration'],
  ['1h5', 'missing unit'],
  ['1d', 'unknown unit "d"'],
  ['2562048h', 'invalid duration'],
])('%j is no duration', (text, problem) => {
  expect(() => parseDuration(text)).toThrow(problem);
});
