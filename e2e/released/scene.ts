// Plays the calls with the programs of one build, and notes what scripts read: exit codes, JSON, flags, settings, endpoints
// and metrics.
import { spawn } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CALLS, COMMANDS, REQUESTS, type Call } from './calls.js';

export interface Scene {
  readonly calls: readonly CallAnswer[];
  readonly requests: readonly { readonly request: string; readonly status: number; readonly body: unknown }[];
  /** Flags of each command, by its words. */
  readonly flags: Readonly<Record<string, readonly string[]>>;
  /** Defaults of all settings. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** From which variable a setting comes when all of them are set. */
  readonly variables: Readonly<Record<string, unknown>>;
  readonly metrics: readonly string[];
}

export interface CallAnswer {
  readonly call: string;
  readonly exitCode: number | null;
  /** What is JSON of the output and of the errors; undefined for text, which is for people. */
  readonly json?: unknown;
}

interface ShownSetting {
  readonly path: string;
  readonly value: unknown;
  readonly origin: string;
}

const MODELS = fileURLToPath(new URL('models', import.meta.url));

/**
 * @param dist the folder with `main.js` and `zbctl-main.js`
 * @param given settings that are given through variables; by default all that the programs know
 */
export async function playScene(dist: string, given?: Scene['settings']): Promise<Scene> {
  const programs = new Programs(dist);
  const server = await programs.startServer();
  try {
    const kept: Record<string, string> = { models: MODELS };
    const calls: CallAnswer[] = [];
    for (const call of CALLS) calls.push(await programs.answer(call, server.address, kept));
    const metrics = await fetch(`http://${server.managementAddress}/actuator/prometheus`);
    const requests = [];
    for (const { method, path, body } of REQUESTS) {
      const response = await fetch(`http://${server.managementAddress}${path}`, {
        method,
        ...(body && { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } }),
      });
      requests.push({
        request: `${method} ${path}`,
        status: response.status,
        body: jsonIn(await response.text()),
      });
    }
    return {
      calls,
      requests,
      flags: await programs.flags(),
      ...(await programs.settings(given)),
      metrics: [...(await metrics.text()).matchAll(/^# TYPE (\S+)/gm)].map(([, name = '']) => name).sort(),
    };
  } finally {
    await server.stop();
  }
}

class Programs {
  readonly #home = mkdtempSync(join(tmpdir(), 'grevy-released-'));

  constructor(private readonly dist: string) {}

  async answer(call: Call, address: string, kept: Record<string, string>): Promise<CallAnswer> {
    const args = call.args.map((arg) =>
      arg.replace(/\{(\w+)\}/g, (found, name: string) => kept[name] ?? found),
    );
    const env = { ZEEBE_ADDRESS: address, ZEEBE_INSECURE_CONNECTION: 'true', ...call.env };
    const { exitCode, stdout, stderr } = await this.#run(call.program, args, env, call.input);
    for (const [name, pattern] of Object.entries(call.keeps ?? {}))
      kept[name] = pattern.exec(stdout)?.[1] ?? '';
    const json = jsonIn(stdout) ?? jsonIn(stderr);
    return {
      call: [call.program, ...call.args].join(' '),
      exitCode,
      ...(json === undefined ? {} : { json }),
    };
  }

  async flags(): Promise<Scene['flags']> {
    const flags: Record<string, readonly string[]> = {};
    for (const command of COMMANDS) {
      const [program, ...words] = command.split(' ');
      // Since 1.7, grevy names all its flags only in the full help, and with dashes. `help.test.ts` tries both spellings.
      const full = program === 'grevy' ? await this.#run('grevy', [...words, '--help-all']) : undefined;
      const { stdout } =
        full?.exitCode === 0
          ? full
          : await this.#run(program === 'grevy' ? 'grevy' : 'zbctl', [...words, '--help']);
      flags[command] = [...stdout.matchAll(/^\s+(?:(-\w), )?(--[\w-]+)/gm)]
        .flatMap(([, short, long]) => [
          short,
          long,
          ...(full?.exitCode === 0 ? [long?.replace(/\b-(\w)/g, (_, letter) => letter.toUpperCase())] : []),
        ])
        .filter((flag) => flag !== undefined)
        .sort();
    }
    return flags;
  }

  /** Values by path, then the variables that have an effect on them. */
  async settings(given?: Scene['settings']): Promise<Pick<Scene, 'settings' | 'variables'>> {
    const standard = await this.#configuration({});
    const settings = Object.fromEntries(standard.map(({ path, value }) => [path, value]));
    const variables = Object.entries(given ?? settings)
      .filter(([, value]) => value !== '')
      .map(([path, value]) => [path.toUpperCase().replaceAll('.', '_'), String(value)]);
    const env = Object.fromEntries(variables) as Readonly<Record<string, string>>;
    const origins = (await this.#configuration(env)).map(({ path, origin }) => [path, origin]);
    return { settings, variables: Object.fromEntries(origins) as Scene['variables'] };
  }

  async #configuration(env: Readonly<Record<string, string>>): Promise<readonly ShownSetting[]> {
    const { stdout } = await this.#run('grevy', ['config', '--json'], env);
    return JSON.parse(stdout) as readonly ShownSetting[];
  }

  /** Resolves when the log says that the broker is ready. */
  startServer(): Promise<{ address: string; managementAddress: string; stop(): Promise<unknown> }> {
    const free = ['--host', '127.0.0.1', '--port', '0', '--management-port', '0'];
    const child = this.#spawn('grevy', ['start', '--ephemeral', ...free], {
      MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
      ZEEBE_CLOCK_CONTROLLED: 'true',
    });
    const ended = new Promise((resolve) => child.on('close', resolve));
    let output = '';
    return new Promise((resolve, reject) => {
      child.stdout.setEncoding('utf8').on('data', (text: string) => {
        output += text;
        const address = /Gateway \(gRPC\): (\S+:\d+)/.exec(output)?.[1];
        const managementAddress = /Management \(HTTP\): (\S+:\d+)/.exec(output)?.[1];
        if (!output.includes('Broker is ready!') || address === undefined || managementAddress === undefined)
          return;
        const stop = () => {
          child.kill('SIGINT');
          return ended;
        };
        resolve({ address, managementAddress, stop });
      });
      void ended.then(() => reject(new Error(`The server has ended:\n${output}`)));
    });
  }

  #spawn(program: Call['program'], args: readonly string[], env: Readonly<Record<string, string>> = {}) {
    const entry = join(this.dist, program === 'grevy' ? 'main.js' : 'zbctl-main.js');
    return spawn(process.execPath, [entry, ...args], {
      cwd: this.#home,
      env: { PATH: process.env['PATH'] ?? '', HOME: this.#home, TZ: 'UTC', ...env },
      stdio: 'pipe',
    });
  }

  #run(
    program: Call['program'],
    args: readonly string[],
    env: Readonly<Record<string, string>> = {},
    input = '',
  ): Promise<{ exitCode: number | null; stdout: string; stderr: string }> {
    const child = this.#spawn(program, args, env);
    let stdout = '';
    let stderr = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
    child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
    child.stdin.on('error', () => undefined);
    child.stdin.end(input);
    return new Promise((resolve) => {
      child.on('close', (exitCode) => resolve({ exitCode, stdout, stderr }));
    });
  }
}

/** Texts for people, positions, and what depends on the machine. */
const VARYING: ReadonlySet<string> = new Set([
  ...['message', 'processedPosition', 'exportedPosition', 'processedPositionInSnapshot', 'snapshotId'],
  ...['exporterPhase', 'free', 'total', 'used', 'threshold', 'actualMemoryUsed'],
]);

function withoutVarying(name: string, value: unknown): unknown {
  return VARYING.has(name) ? 'any' : value;
}

/** One JSON text, or one in each line; without what differs from run to run. */
function jsonIn(output: string): unknown {
  const text = output
    .replaceAll(/\b22517998136\d+\b/g, '1')
    .replaceAll(/\b1[78]\d{11}\b/g, '1')
    .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'DATE')
    .replaceAll(MODELS, 'models');
  if (!/^\s*[[{]/.test(text)) return undefined;
  try {
    return JSON.parse(text, withoutVarying) as unknown;
  } catch {
    try {
      return text
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line, withoutVarying) as unknown);
    } catch {
      return undefined;
    }
  }
}
