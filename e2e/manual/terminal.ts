// A reader's terminal, in which commands are typed as a page shows them. Only ports and keys are replaced.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { expect } from 'vitest';
import { freePorts } from '@grevy/test-support/cluster/running-cluster';

const USUAL_PORTS = /\b(?:265\d\d|808\d|960\d|9700)\b/g;
const KEYS = /\d{16,19}/g;
const DEFAULT_ADDRESSES = '--host 127.0.0.1 --port 26500 --rest-port 8080 --management-port 9600';
/** A server has started when it logs this; the scripts of a project of `grevy init` when they say how to stop them. */
const READY = [
  { command: /grevy (start|gateway)/, output: 'is ready!' },
  { command: /^npm run dev/, output: 'waiting for jobs' },
  { command: /^npm (start|run)/, output: 'Ctrl-C' },
];
const START_TIMEOUT_MS = 120_000;

export interface Result {
  readonly exitCode: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

export class Terminal {
  /** From the ports and keys on the page to the real ones. */
  readonly #replacements = new Map<string, string>();
  readonly #outputs = new Map<string, Omit<Result, 'exitCode'>>();
  readonly #stops: (() => Promise<unknown>)[] = [];

  private constructor(
    private readonly directory: string,
    private readonly environment: NodeJS.ProcessEnv,
  ) {}

  /** @param pageText the page, whose ports are replaced by free ones */
  static async open(directory: string, environment: NodeJS.ProcessEnv, pageText: string): Promise<Terminal> {
    const terminal = new Terminal(directory, environment);
    const usual = [...new Set(`${DEFAULT_ADDRESSES} ${pageText}`.match(USUAL_PORTS))];
    const free = await freePorts(usual.length);
    for (const [index, port] of usual.entries()) terminal.#replacements.set(port, String(free[index]));
    return terminal;
  }

  /** The text with the real ports and keys. */
  adapted(text: string): string {
    const real = (shown: string): string => this.#replacements.get(shown) ?? shown;
    return text.replace(USUAL_PORTS, real).replace(KEYS, real);
  }

  async run(command: string): Promise<Result> {
    const { output, closed } = this.#spawn(command);
    const [exitCode] = await closed;
    return { ...output, exitCode };
  }

  /** Starts the commands side by side, as in terminals of their own, and waits until they are ready. */
  async start(commands: readonly string[]): Promise<void> {
    const started = commands.map((command) => ({ command, ...this.#spawn(command) }));
    for (const { command, output } of started) {
      this.#outputs.set(command, output);
      const ready = READY.find((entry) => entry.command.test(command))?.output ?? '';
      await expect.poll(() => output.stdout + output.stderr, { timeout: START_TIMEOUT_MS }).toContain(ready);
    }
  }

  /** What a command of `start` has printed so far. */
  outputOf(command: string): string {
    const { stdout, stderr } = this.#outputs.get(command);
    return stdout + stderr;
  }

  /** Whether a command has printed what the page shows. Later commands then get the keys that it has printed. */
  matches(printed: string, shown: string): boolean {
    const match = patternOf(shown).exec(`${printed.trimEnd().replace(/ +$/gm, '')}\n`);
    if (match === null) return false;
    for (const [index, key] of (shown.match(KEYS) ?? []).entries()) {
      if (!this.#replacements.has(key)) this.#replacements.set(key, match[index + 1] ?? key);
    }
    return true;
  }

  async close(): Promise<void> {
    await Promise.all(this.#stops.map((stop) => stop()));
  }

  /** For a server that a script starts, whose command line cannot be changed. */
  #serverPorts() {
    return {
      ZEEBE_BROKER_GATEWAY_NETWORK_PORT: this.adapted('26500'),
      GREVY_REST_PORT: this.adapted('8080'),
      MANAGEMENT_SERVER_PORT: this.adapted('9600'),
    };
  }

  #spawn(command: string) {
    const explicit = command
      .replace(/grevy start(?![^]*--port)/, `$& ${DEFAULT_ADDRESSES}`)
      .replace(/grevy (backup(?! verify)|cluster) .*/, '$& --management-address 127.0.0.1:9600');
    // npx would find the same program on the PATH, but it takes half a second to do so.
    const script = `npx() { "$@"; }\n${this.adapted(explicit)}`;
    const child = spawn('bash', ['-o', 'pipefail', '-c', script], {
      cwd: this.directory,
      env: {
        ...this.environment,
        ZEEBE_ADDRESS: this.adapted('127.0.0.1:26500'),
        ZEEBE_REST_ADDRESS: this.adapted('http://127.0.0.1:8080'),
        ...(command === 'npm run dev' && this.#serverPorts()),
      },
      stdio: ['ignore', 'pipe', 'pipe'],
      // A process group of its own lets `close` end whatever the shell has started.
      detached: true,
    });
    const output = { stdout: '', stderr: '' };
    child.stdout.setEncoding('utf8').on('data', (text: string) => (output.stdout += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (output.stderr += text));
    const closed = once(child, 'close') as Promise<[number | null]>;
    this.#stops.push(() => {
      const isRunning = child.exitCode === null && child.signalCode === null;
      // Not SIGKILL: a broker has to stop its nats-server, which is in another process group.
      if (isRunning && child.pid !== undefined) process.kill(-child.pid, 'SIGTERM');
      return closed;
    });
    return { output, closed };
  }
}

/** `…` matches anything within a line, or any number of lines if it stands alone. Each key is a group. */
function patternOf(shown: string): RegExp {
  const lines = shown.split('\n').map((line) => {
    if (line === '…') return String.raw`(?:.*\n)*`;
    const escaped = line.replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
    return `${escaped.replace(/… {2,}|…/g, '.*').replace(KEYS, `(${KEYS.source})`)}\n`;
  });
  return new RegExp(`^${lines.join('')}$`);
}
