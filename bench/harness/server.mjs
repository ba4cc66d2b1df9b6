// Starts the bundled `grevy` as users do. The processes are killed when the benchmark exits, also after an error.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { freePort } from './free-port.mjs';
import { childrenOf, cpuMsOf } from './process-usage.mjs';
import { SERVER_FLAGS } from './settings.mjs';
import { temporaryDirectory } from './temporary-directory.mjs';

export const GREVY = fileURLToPath(new URL('../../packages/grevy/dist/main.js', import.meta.url));
export const NO_BACK_PRESSURE = { ZEEBE_BROKER_BACKPRESSURE_ENABLED: 'false' };
/** A server is quiet when it uses less than a tenth of a core for this long. The read model puts writes off for less. */
const QUIET_MS = 1_100;

export const running = new Set();
// This listener comes first, so that no server still writes into a directory that is being removed.
process.prependListener('exit', () => {
  for (const program of running) for (const pid of program.pids) process.kill(pid, 'SIGKILL');
});

class Program {
  /** Its output so far. */
  log = '';
  #child;
  #exited;

  constructor(child) {
    this.#child = child;
    running.add(this);
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (this.log += text));
    this.#exited = once(child, 'exit').then(() => running.delete(this));
  }

  /** The process, and then its children: further gateways and the `nats-server`. */
  get pids() {
    return [this.#child.pid, ...childrenOf(this.#child.pid)];
  }

  get cpuMs() {
    return this.pids.reduce((total, pid) => total + cpuMsOf(pid), 0);
  }

  /** Mapped files count as resident, although the system takes their pages back whenever it needs them. */
  get memory() {
    const status = readFileSync(`/proc/${this.#child.pid}/status`, 'utf8');
    const megabytes = (name) => Math.round(Number(new RegExp(`${name}:\\s+(\\d+)`).exec(status)[1]) / 1_024);
    return { rssMb: megabytes('VmRSS'), mappedMb: megabytes('RssFile'), peakMb: megabytes('VmHWM') };
  }

  /** Waits for the work that follows the responses, such as writing the history. */
  async whenQuiet() {
    for (;;) {
      const before = this.cpuMs;
      await sleep(QUIET_MS);
      if (this.cpuMs - before < QUIET_MS / 10) return;
    }
  }

  async stop(signal = 'SIGTERM') {
    this.#child.kill(signal);
    await this.#exited;
  }
}

/** Runs Node.js without the Grevy settings of this shell. */
function spawnNode(args, env) {
  const { PATH, GREVY_NATS_SERVER } = process.env;
  const child = spawn(process.execPath, args, {
    env: { PATH, GREVY_NATS_SERVER, HOME: temporaryDirectory(), ...env },
  });
  const program = new Program(child);
  const failure = (code) =>
    new Error(
      `${args.join(' ')} has ended with ${child.signalCode ?? `code ${code}`}:\n${program.log.slice(-10_000)}`,
    );
  return { child, program, failure };
}

/** Resolves when the program has logged that it is ready. */
export function startProgram(args, env) {
  const { child, program, failure } = spawnNode(args, env);
  return new Promise((resolve, reject) => {
    const streams = [child.stdout, child.stderr];
    const check = () => {
      if (!program.log.includes('ready!')) return;
      for (const stream of streams) stream.off('data', check);
      resolve(program);
    };
    for (const stream of streams) stream.on('data', check);
    child.on('exit', (code) => reject(failure(code)));
  });
}

/** Resolves when a command of `grevy` has succeeded. */
export async function runGrevy(args, env, main = GREVY) {
  const { child, failure } = spawnNode([main, ...args], env);
  const [code] = await once(child, 'close');
  if (code !== 0) throw failure(code);
}

/** By default a broker with an empty data directory. `flags` are those of its Node.js, and `main` may name another release. */
export async function startServer({
  args = ['start', '--data', temporaryDirectory()],
  env,
  flags = [],
  main = GREVY,
} = {}) {
  const [grpcPort, restPort, managementPort] = [await freePort(), await freePort(), await freePort()];
  const network = [
    '--host',
    '127.0.0.1',
    '--port',
    grpcPort,
    '--rest-port',
    restPort,
    '--management-port',
    managementPort,
  ];
  const server = await startProgram([...SERVER_FLAGS, ...flags, main, ...args, ...network], env);
  return Object.assign(server, {
    grpcPort,
    address: `127.0.0.1:${grpcPort}`,
    restAddress: `127.0.0.1:${restPort}`,
    managementAddress: `127.0.0.1:${managementPort}`,
  });
}
