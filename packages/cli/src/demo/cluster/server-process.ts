/** A broker or the gateway of the cluster demo, which runs as a process of its own with the ordinary command. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openRequest } from '@grevy/runtime/outgoing';
import { CLUSTER_DEMO } from '../../limits.js';
import { CommandFailure } from '../../terminal/failure.js';
import { DEMO_HOST } from '../demo-server.js';
import type { DemoDirectory } from './demo-directory.js';
import { pollUntil } from './poll-until.js';

/** The only variables that a server inherits, because many others are settings. */
const INHERITED = /^(PATH|HOME|TZ|LANG|XDG_CACHE_HOME|LD_LIBRARY_PATH)$/;
const NATS_PID_FILE = '/nats/server.pid';

export class ServerProcess {
  state: 'down' | 'starting' | 'ready' = 'down';
  /** Is called when the process has ended after it was ready, or its machine is lost. */
  onExit: (() => void) | undefined;
  /** The name of the server's settings file and log, without the extension. */
  readonly name: string;
  #child: ChildProcess | undefined;
  #isFrozen = false;

  /**
   * Describes a server, without starting it.
   * @param nodeId the broker's ID, or undefined for the gateway
   */
  constructor(
    readonly nodeId: number | undefined,
    private readonly managementPort: number,
    private readonly directory: DemoDirectory,
  ) {
    this.name = nodeId === undefined ? 'gateway' : `broker-${nodeId}`;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  configure(settings: string): void {
    writeFileSync(this.#path('.yaml'), settings);
  }

  /**
   * Starts the process, and resolves when it is ready.
   * @throws CommandFailure if it exits or does not become ready
   */
  async start(stopped: AbortSignal): Promise<void> {
    if (this.#isFrozen) await this.#endFrozenProcesses();
    stopped.throwIfAborted();
    const child = this.#spawn();
    await once(child, 'spawn');
    const isInTime = await pollUntil(async () => hasEnded(child) || (await this.#isReady(stopped)), stopped);
    if (isInTime && !hasEnded(child)) {
      this.state = 'ready';
      return;
    }
    const lines = readFileSync(this.#path('.log'), 'utf8').trimEnd().split('\n');
    const problem = hasEnded(child) ? 'has ended during its start' : 'has not become ready';
    this.kill();
    throw new CommandFailure(
      `${this.name} ${problem}. Its log ends with:\n${lines.slice(-CLUSTER_DEMO.shownLogLines).join('\n')}`,
    );
  }

  kill(): void {
    this.#child?.kill('SIGKILL');
  }

  /** Freezes the broker and its `nats-server`. Unlike a killed process, a lost machine does not even close its connections. */
  loseMachine(): void {
    this.#signalMachine('SIGSTOP');
    this.#isFrozen = true;
    this.state = 'down';
    this.onExit?.();
  }

  async #endFrozenProcesses(): Promise<void> {
    this.#isFrozen = false;
    this.state = 'starting';
    this.#signalMachine('SIGKILL');
    rmSync(this.#path(NATS_PID_FILE), { force: true });
    if (this.#child !== undefined && !hasEnded(this.#child)) await once(this.#child, 'exit');
  }

  #signalMachine(signal: NodeJS.Signals): void {
    this.#child?.kill(signal);
    try {
      const pid = Number(readFileSync(this.#path(NATS_PID_FILE), 'utf8'));
      if (pid > 0) process.kill(pid, signal);
    } catch {
      // Somebody has ended that nats-server already.
    }
  }

  #spawn(): ChildProcess {
    const cwd = this.directory.path;
    const inherited = Object.entries(process.env).filter(([name]) => INHERITED.test(name));
    const command = [this.nodeId === undefined ? 'gateway' : 'start', '--config', `${this.name}.yaml`];
    const log = openSync(this.#path('.log'), 'a');
    // The server has its own process group, so that Ctrl-C reaches only the demo.
    const child = spawn(process.execPath, [process.argv[1] ?? '', ...command], {
      cwd,
      env: { ...Object.fromEntries(inherited), TMPDIR: cwd },
      stdio: ['ignore', log, log],
      detached: true,
    });
    closeSync(log);
    this.#child = child;
    if (child.pid === undefined) return child;
    const withdraw = this.directory.killAtEnd(child.pid);
    this.state = 'starting';
    return child.once('exit', (code) => {
      withdraw();
      // A broker that has stopped cleanly has stopped its nats-server too, whose process ID may be reused from now on.
      if (code === 0) rmSync(this.#path(NATS_PID_FILE), { force: true });
      const wasReady = this.state === 'ready';
      this.state = 'down';
      if (wasReady) this.onExit?.();
    });
  }

  async #isReady(signal: AbortSignal): Promise<boolean> {
    const url = new URL(`http://${DEMO_HOST}:${this.managementPort}/ready`);
    const response = await openRequest(url, { signal, timeoutMs: CLUSTER_DEMO.startTimeoutMs }).catch(
      () => undefined,
    );
    response?.close();
    return response?.status === 204;
  }

  #path(suffix: string): string {
    return join(this.directory.path, this.name + suffix);
  }
}

function hasEnded({ exitCode, signalCode }: ChildProcess): boolean {
  return (exitCode ?? signalCode) !== null;
}
