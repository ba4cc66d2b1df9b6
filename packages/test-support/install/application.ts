// An application outside the repository, into which packages are installed as users do it.
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import type { NodeVersion } from './node-versions.js';

const run = promisify(execFile);
const INSTALL_TIMEOUT_MS = 900_000;
const RUN_TIMEOUT_MS = 120_000;

/** What a TypeScript project with tests installs. */
export const TOOLS = ['@types/node@26.6.13', 'tsx@4.23.18', 'typescript@7.1.2', 'vitest@5.1.2'];

export interface Application {
  readonly directory: string;
  /**
   * Runs a program of Node's own directory, or of the application's packages. Resolves with what it printed.
   * @param node undefined for the one that runs the tests
   */
  run(node: NodeVersion | undefined, program: string, ...args: readonly string[]): Promise<string>;
  start(node: NodeVersion | undefined, program: string, ...args: readonly string[]): ChildProcess;
  /** @param packages as `npm install` takes them: archives, directories, addresses of repositories; also its flags */
  install(...packages: readonly string[]): Promise<void>;
  /** Runs shell commands that may install packages, and stops at the first that fails. */
  runScript(script: string): Promise<string>;
  write(files: Readonly<Record<string, string>>): Promise<void>;
  remove(): Promise<void>;
}

/** An application in a new temporary folder. */
export async function applicationWith(
  packages: readonly string[],
  files: Readonly<Record<string, string>> = {},
): Promise<Application> {
  const application = applicationIn(await mkdtemp(join(tmpdir(), 'grevy-application-')));
  await application.write({ 'package.json': '{ "name": "application", "private": true }\n', ...files });
  await application.install(...packages);
  return application;
}

/** @param variables of the environment of its programs */
export function applicationIn(directory: string, variables: NodeJS.ProcessEnv = {}): Application {
  const options = (node: NodeVersion | undefined) => {
    const path = [node?.bin ?? [], join(directory, 'node_modules/.bin'), process.env['PATH'] ?? []].flat();
    return { cwd: directory, env: { ...userEnvironment(), ...variables, PATH: path.join(delimiter) } };
  };
  const application: Application = {
    directory,
    async run(node, program, ...args) {
      const timeout = program === 'npm' ? INSTALL_TIMEOUT_MS : RUN_TIMEOUT_MS;
      const { stdout } = await run(program, args, { ...options(node), timeout }).catch(withOutput);
      return stdout;
    },
    start: (node, program, ...args) => spawn(program, args, { ...options(node), stdio: 'pipe' }),
    async install(...packages) {
      const flags = ['--no-audit', '--no-fund', '--prefer-offline'];
      await application.run(undefined, 'npm', 'install', ...flags, ...packages);
    },
    async runScript(script) {
      const settings = 'export npm_config_audit=false npm_config_fund=false npm_config_prefer_offline=true';
      const { stdout } = await run('bash', ['--norc', '-ec', `${settings}\n${script}`], {
        ...options(undefined),
        timeout: INSTALL_TIMEOUT_MS,
      }).catch(withOutput);
      return stdout;
    },
    async write(files) {
      for (const [name, text] of Object.entries(files)) {
        await mkdir(dirname(join(directory, name)), { recursive: true });
        await writeFile(join(directory, name), text);
      }
    },
    remove: () => rm(directory, { recursive: true, force: true }),
  };
  return application;
}

/** Without what npm tells the scripts that run the tests: an application knows nothing of the repository. */
export function userEnvironment(): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(([name]) => !/^(npm_|node_|vitest)/i.test(name));
  return { ...Object.fromEntries(kept), NO_COLOR: '1' };
}

/** Compilers and test runners say on their standard output why they fail. */
function withOutput(error: unknown): never {
  if (error instanceof Error && 'stdout' in error) error.message += `\n${String(error.stdout)}`;
  throw error;
}
