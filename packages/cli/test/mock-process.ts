// The terminal, the pauses, the signals and the working directory of the commands that one test runs.
import { EventEmitter } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import { Interface } from 'node:readline/promises';
import { PassThrough, Writable } from 'node:stream';
import timers from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { directoryWith } from '@grevy/test-support/mocks/temporary-files';
import { Command } from 'commander';
import { beforeEach, onTestFinished, vi } from 'vitest';
import { record, takeTranscript } from './transcript.js';

export const signals = new EventEmitter();

/** Replaces a method until the end of the test, also for modules that have imported a built-in function by name. */
export function stub(object: object, name: string, implementation) {
  const spy = vi.spyOn(object, name).mockImplementation(implementation);
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  return spy;
}

function outputStream(mark: string): Writable {
  return new Writable({
    write(bytes, _encoding, done) {
      // A warning of Node.js may stem from any test of the process.
      if (String(bytes).startsWith('(node:')) return done();
      const text = stripVTControlCharacters(String(bytes).replace('\r\u001B[2K', '[progress] '));
      for (const line of text.split('\n'))
        if (line.trim()) record(mark, line.trim().replace(/ {2,}/g, ' | '));
      done();
    },
  });
}

export function giveInput(text: string | Uint8Array, isTTY = false): void {
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(Object.assign(new PassThrough().end(text), { isTTY }));
}

/** Gives each test of the file its own standard streams and signals, and none of the developer's settings. */
export function mockTerminal(): void {
  beforeEach(() => {
    takeTranscript();
    giveInput('');
    vi.spyOn(process, 'stdout', 'get').mockReturnValue(outputStream(''));
    vi.spyOn(process, 'stderr', 'get').mockReturnValue(outputStream('!'));
    vi.spyOn(process, 'exit').mockImplementation((code) => record('exit', code));
    mockSignals();
    for (const name of Object.keys(process.env))
      if (/^(ZEEBE_|CAMUNDA_|GREVY_|XDG_|npm_lifecycle)/.test(name)) vi.stubEnv(name, undefined);
    return () => {
      vi.restoreAllMocks().useRealTimers().unstubAllEnvs();
    };
  });
}

/** @returns the questions that the person is asked */
export function onTerminal({ answer = 'y', columns = 200 } = {}): string[] {
  const questions = [];
  const { parseAsync } = Command.prototype;
  // Each run has streams of its own, which exist only from here on.
  stub(Command.prototype, 'parseAsync', function (...args) {
    for (const name of ['stdin', 'stdout', 'stderr']) Object.assign(process[name], { isTTY: true, columns });
    return parseAsync.apply(this, args);
  });
  stub(Interface.prototype, 'question', async (text) => questions.push(text) && answer);
  return questions;
}

/** The texts of the progress line without their seconds. An empty text is the cleared line. */
export const progressOf = ({ stderr }): string[] =>
  stderr
    .split('\r\u001B[2K')
    .slice(1)
    .map((text) => text.replace(/ \(\d+ s\)$/, ''))
    .filter((text, index, all) => text !== all[index - 1]);

/** @returns the lengths of the pauses, which end as soon as `during` has run */
export function skipPauses(during = (_count: number): unknown => undefined): number[] {
  const pauses = [];
  stub(timers, 'setTimeout', async (ms, value, options) => {
    during(pauses.push(ms));
    return timers.setImmediate(value, options);
  });
  return pauses;
}

/** Routes the process's signals through `signals`. @returns a function that presses Ctrl-C once a command listens for it */
export function mockSignals(): () => Promise<unknown> {
  for (const method of ['on', 'off'])
    stub(process, method, (name, listener) =>
      signals[method].call(/^SIG|^exit$/.test(String(name)) ? signals : process, name, listener),
    );
  onTestFinished(() => void signals.removeAllListeners());
  return () => vi.waitUntil(() => signals.emit('SIGINT', 'SIGINT'), { interval: 1, timeout: 20_000 });
}

export function inFolderWith(files = {}): void {
  const before = process.cwd();
  process.chdir(directoryWith(files));
  onTestFinished(() => process.chdir(before));
}
