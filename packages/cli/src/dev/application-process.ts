/** One run of the application. Launchers such as npm, tsx and Maven start further processes, so the whole tree is stopped. */
import { spawn } from 'cross-spawn';
import { type ChildProcess, spawnSync } from 'node:child_process';
import { delimiter, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { APPLICATION_STOP_MS, KILLED_PROCESS_MS } from '../limits.js';

const IS_WINDOWS = process.platform === 'win32';

export class ApplicationProcess {
  /** Resolves when the application has ended, with a phrase that describes how it ended. */
  readonly ended: Promise<string>;
  readonly #child: ChildProcess;

  constructor([program = '', ...args]: readonly string[], variables: NodeJS.ProcessEnv) {
    // Find the actual spelling of `PATH`. Windows spells it `Path`, and a copy of the environment is case-sensitive.
    const pathName = Object.keys(process.env).find((name) => name.toUpperCase() === 'PATH') ?? 'PATH';
    const path = [resolve('node_modules/.bin'), process.env[pathName] ?? []].flat().join(delimiter);
    this.#child = spawn(program, args, {
      env: { ...process.env, ...variables, [pathName]: path },
      stdio: ['ignore', 'inherit', 'inherit'],
      // Detaching gives the child its own process group. On Windows it would open a console window instead.
      detached: !IS_WINDOWS,
    });
    const kill = (): void => void this.#signalTree('SIGKILL');
    process.on('exit', kill);
    this.ended = new Promise<string>((resolveEnd) => {
      this.#child.on('error', ({ code, message }: NodeJS.ErrnoException) =>
        resolveEnd(`cannot start: ${code === 'ENOENT' ? `the program "${program}" was not found` : message}`),
      );
      this.#child.on('exit', (code, signal) => resolveEnd(`has ended with ${signal ?? `exit code ${code}`}`));
    }).finally(async () => {
      process.off('exit', kill);
      // Kill the child processes that have outlived the launcher, and wait, because a worker counts as connected until its
      // sockets are closed.
      if (this.#signalTree('SIGKILL') || IS_WINDOWS) await delay(KILLED_PROCESS_MS);
    });
  }

  async stop(): Promise<void> {
    this.#signalTree('SIGTERM');
    const deadline = setTimeout(() => this.#signalTree('SIGKILL'), APPLICATION_STOP_MS);
    await this.ended;
    clearTimeout(deadline);
  }

  /** Sends the signal to the whole process tree, and returns whether any process was still there. */
  #signalTree(signal: 'SIGTERM' | 'SIGKILL'): boolean {
    const { pid, exitCode, signalCode } = this.#child;
    if (pid === undefined) return false;
    if (IS_WINDOWS) {
      // Windows has no signals, so `taskkill` is used. It is skipped for a process that has ended, because Windows soon gives its
      // ID to another process.
      if ((exitCode ?? signalCode) !== null) return false;
      spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'], { stdio: 'ignore' });
      return this.#child.kill();
    }
    try {
      return process.kill(-pid, signal);
    } catch {
      return false;
    }
  }
}
