// What `create worker` reports for each way in which its handler program can end.
import { JobWorker } from '@grevy/client';
import { spawn } from 'cross-spawn';
import { EventEmitter } from 'node:events';
import { expect, it, vi } from 'vitest';
import { MAX_HANDLER_OUTPUT_BYTES } from '../src/limits.js';
import { ProgressLine } from '../src/terminal/progress-line.js';
import { createWorker } from '../src/zbctl/create-worker.js';
import { logLine } from '../src/zbctl/log-line.js';

vi.mock('@grevy/client', () => ({ JobWorker: vi.fn() }));
vi.mock('cross-spawn', () => ({ spawn: vi.fn() }));
vi.mock('../src/zbctl/log-line.js', () => ({ logLine: vi.fn() }));
vi.mock('../src/terminal/stop-signals.js', () => ({ stopSignal: () => new Promise(() => undefined) }));

const failedJobNote = async () => 'No retries left';

async function open({
  handler = 'pay -v',
  maxJobsHandle = 0,
  exit = [0, null],
  inputError,
  startError,
  note,
  ...output
}) {
  vi.resetAllMocks();
  const child = Object.assign(new EventEmitter(), {
    stdin: new EventEmitter(),
    stdout: new EventEmitter(),
    stderr: new EventEmitter(),
    kill: vi.fn(),
  });
  child.stdin.end = vi.fn(() => {
    if (startError) child.emit('error', { code: startError });
    if (inputError) child.stdin.emit('error', { code: inputError });
    for (const [name, data] of Object.entries(output)) child[name].emit('data', Buffer.from(data));
    child.emit('close', ...exit);
  });
  spawn.mockReturnValue(child);
  const close = vi.fn();
  JobWorker.mockImplementation(function () {
    return { close };
  });
  const flag = (name: string) => ({ handler, maxJobsHandle })[name];
  await createWorker.prepare(['pay'])({
    flags: { text: flag, number: flag, isOn: flag },
    progress: new ProgressLine(false),
    failedJobNote: note,
  });
  const reports = [];
  const handle = (report = (result) => reports.push(result)) =>
    JobWorker.mock.lastCall[1].handler(
      { key: '3', retries: 2, variables: '{"a":1}' },
      { complete: report, fail: report },
    );
  return { child, close, reports, handle };
}

const failed = (words: RegExp) => ({ errorMessage: expect.stringMatching(words) });

it.each([
  [{ stdout: '{"b":1.0}', stderr: 'Warning' }, '{"b":1.0}'],
  [{ stdout: '\n' }, '{}'],
  [{ inputError: 'EPIPE' }, '{}'],
  [{ inputError: 'EOF' }, '{}'],
  [{ inputError: 'EIO' }, failed(/failed to write to stdin/)],
  [{ stdout: 'ok' }, failed(/Unable to set variables/)],
  [{ stdout: [0x22, 0xe4, 0x22] }, failed(/cannot be read/)],
  [{ exit: [3, null], stdout: '{}', stderr: 'Boom', note: failedJobNote }, failed(/^Boom$/)],
  [{ exit: [3, null] }, failed(/^$/)],
  [{ exit: [3, null], stderr: '\n', note: failedJobNote }, failed(/ended with exit code 3/)],
  [{ exit: [null, 'SIGKILL'], note: failedJobNote }, failed(/ended with SIGKILL/)],
  [{ handler: '' }, failed(/no command/)],
  [{ startError: 'ENOENT' }, failed(/"pay": executable file not found/)],
  [{ startError: 'EACCES' }, failed(/"pay": executable file not found/)],
  [{ startError: 'ENOENT', handler: './pay' }, failed(/no such file/)],
  [{ startError: 'EACCES', handler: './pay' }, failed(/permission denied/)],
])('reports the job of a handler with %j', async (options, report) => {
  const { handle, reports, close } = await open(options);
  await handle();
  expect([reports, close.mock.calls]).toEqual([[report], []]);
});

it('kills a handler that writes too much', async () => {
  const { handle, child } = await open({
    stdout: Buffer.alloc(MAX_HANDLER_OUTPUT_BYTES + 1),
    note: failedJobNote,
  });
  await handle();
  expect(child.kill).toHaveBeenCalledOnce();
  expect(logLine.mock.calls.flat().slice(1)).toEqual([
    expect.stringContaining('wrote more than'),
    'No retries left',
  ]);
});

it('runs the handler without a shell, for at most --max-jobs-handle jobs', async () => {
  const { handle, close, child, reports } = await open({ maxJobsHandle: 2 });
  for (const isClosed of [false, true, true]) {
    await handle();
    expect(close.mock.calls.length > 0).toBe(isClosed);
  }
  expect(spawn.mock.lastCall).toMatchObject(['pay', ['-v'], { shell: false }]);
  expect(child.stdin.end.mock.calls).toEqual([['{"a":1}'], ['{"a":1}']]);
  expect(reports).toMatchObject(['{}', '{}', { retries: 2 }]);
});

it('logs a completion that is rejected, and goes on', async () => {
  const { handle } = await open({ note: failedJobNote });
  await handle(() => Promise.reject(new Error('Gone')));
  expect(logLine.mock.calls.flat()).toEqual([
    'Activated job 3 with variables {"a":1}',
    'Handler completed job 3 with variables {}',
    'Unable to complete job 3 Gone',
  ]);
});
