// How `grevy dev` starts an application, and stops it with all of its processes.
import { spawn } from 'cross-spawn';
import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import { delimiter, resolve } from 'node:path';
import timers from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { APPLICATION_STOP_MS } from '../src/limits.js';
import { mockTerminal, signals, stub } from './mock-process.js';
import { expectTranscript, record } from './transcript.js';

vi.mock('cross-spawn', () => ({ spawn: vi.fn() }));
mockTerminal();

/** No system gives out so high an ID. */
const PID = 2 ** 31 - 1;
const classes = {};
for (const name of ['linux', 'win32']) {
  const platform = vi.resetModules().spyOn(process, 'platform', 'get').mockReturnValue(name);
  const loading = import('../src/dev/application-process.js');
  classes[name] = (await loading.finally(() => platform.mockRestore())).ApplicationProcess;
}

function start(platform: string, pid?: number) {
  const child = Object.assign(new EventEmitter(), { pid, exitCode: null, signalCode: null, kill: vi.fn() });
  spawn.mockReturnValue(child);
  vi.useFakeTimers();
  vi.spyOn(process, 'kill').mockImplementation((...args) => record(...args) ?? true);
  stub(childProcess, 'spawnSync', (program, args) => record(program, ...args));
  stub(timers, 'setTimeout', () => record('wait for sockets'));
  const exit = (exitCode, signalCode) =>
    Object.assign(child, { exitCode, signalCode }).emit('exit', exitCode, signalCode);
  return { child, exit, application: new classes[platform](['tsx', 'main.ts'], { B: 'ours' }) };
}

it('runs with the tools of the project, in a process group that ends with the command', () => {
  vi.stubEnv('PATH', 'bin').stubEnv('A', 'theirs').stubEnv('B', 'theirs');
  start('linux', PID);
  expect(spawn.mock.lastCall).toMatchObject([
    'tsx',
    ['main.ts'],
    { detached: true, env: { A: 'theirs', B: 'ours' } },
  ]);
  const { PATH, Path } = spawn.mock.lastCall[2].env;
  expect(PATH ?? Path).toBe(`${resolve('node_modules/.bin')}${delimiter}bin`);
  signals.emit('exit');
  expectTranscript(`-${PID} SIGKILL`);
});

it.each([
  ['linux', 0, [3, null], 'exit code 3', `-${PID} SIGTERM\n-${PID} SIGKILL`],
  ['linux', APPLICATION_STOP_MS, [null, 'SIGKILL'], 'SIGKILL', '…SIGTERM\n…SIGKILL\n…SIGKILL'],
  ['win32', 0, [1, null], 'exit code 1', `taskkill /pid ${PID} /t /f`],
  ['win32', 0, [null, 'SIGTERM'], 'SIGTERM', 'taskkill…'],
])(
  'on %s stops an application that takes %i ms, and sends no signal afterwards',
  async (platform, ms, result, ending, sent) => {
    const { application, exit } = start(platform, PID);
    const stopping = application.stop();
    vi.advanceTimersByTime(ms);
    exit(...result);
    await stopping;
    vi.runAllTimers();
    signals.emit('exit');
    expectTranscript(`${sent}\nwait for sockets`);
    expect(await application.ended).toBe(`has ended with ${ending}`);
  },
);

it('names a program that is missing', async () => {
  const { application, child } = start('linux');
  child.emit('error', { code: 'ENOENT' });
  expect(await application.ended).toBe('cannot start: the program "tsx" was not found');
  expectTranscript('');
});
