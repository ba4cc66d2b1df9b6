// Failures, help, screens and files, as all commands write them.
import { SearchError } from '@grevy/api/search';
import { readdirSync, readFileSync, statSync, chmodSync, symlinkSync } from 'node:fs';
import { expect, it, vi } from 'vitest';
import { CommandFailure, reportOf } from '../src/terminal/failure.js';
import { printFailure, tolerateClosedOutput } from '../src/terminal/output.js';
import { ScreenView } from '../src/terminal/screen-view.js';
import { writeWholeFile } from '../src/terminal/whole-file.js';
import { logLine } from '../src/zbctl/log-line.js';
import { inFolderWith, mockTerminal, signals } from './mock-process.js';
import { expectTranscript, takeTranscript } from './transcript.js';

mockTerminal();

it('prints a failure for people or for programs', () => {
  const report = reportOf(Object.assign(new CommandFailure('No'), { code: 'NOT_FOUND' }));
  for (const json of [false, true]) printFailure({ json }, report);
  expectTranscript('! grevy: No\n! {"error":{"message":"No","code":"NOT_FOUND"}}');
  expect(reportOf(new SearchError('No')).exitCode).toBe(2);
});

it('ends quietly only when the reader of the output has gone', () => {
  tolerateClosedOutput();
  expect(() => process.stdout.emit('error', new Error('Full'))).toThrow('Full');
  process.stdout.emit('error', { code: 'EPIPE' });
  expectTranscript('exit');
});

it('logs with the local time', () => {
  vi.useFakeTimers({ now: new Date('2026-03-04T05:06:07') });
  logLine('Text');
  expectTranscript('! 2026/03/04 05:06:07 Text');
});

it.each([
  [{}, ['abcdef', '2', '3']],
  [{ isTTY: true, rows: 3, columns: 4 }, ['abc…', '2']],
  [{ isTTY: true, rows: 1, columns: 0 }, ['abcdef']],
])('shows a screen once, and as much as fits on %j', (terminal, lines) => {
  Object.assign(process.stdout, terminal);
  const view = new ScreenView();
  view.show('abcdef\n2\n3');
  view.show('abcdef\n2\n3');
  expect(takeTranscript()).toEqual(lines);
});

it('replaces the target of a link, and keeps its permissions', async () => {
  inFolderWith({ a: 'old' });
  chmodSync('a', 0o600);
  symlinkSync('a', 'link');
  const { mode } = statSync('a');
  for (const path of ['link', 'b']) await writeWholeFile(path, ['ne', 'w']);
  expect([readFileSync('a', 'utf8'), statSync('a').mode, readdirSync('.')]).toEqual([
    'new',
    mode,
    ['a', 'b', 'link'],
  ]);
  expect(signals.eventNames()).toEqual([]);
});

it.each([false, true])(
  'leaves only the old file when writing breaks off (by Ctrl-C: %s)',
  async (isInterrupted) => {
    inFolderWith({ a: 'old' });
    process.exit.mockImplementation(() => readdirSync('.'));
    function* content() {
      yield 'new';
      if (isInterrupted) signals.emit('SIGINT');
      throw new Error('Gone');
    }
    await expect(writeWholeFile('a', content())).rejects.toThrow('Gone');
    expect(process.exit.mock.results).toMatchObject(isInterrupted ? [{ value: ['a'] }] : []);
    expect([readdirSync('.'), readFileSync('a', 'utf8')]).toEqual([['a'], 'old']);
  },
);
