// Tools that tests download or build when they first need them, in a cache outside of the repository.
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { withFileLock } from './file-lock.js';

const CACHE = process.env['GREVY_TEST_TOOLS'] ?? join(homedir(), '.cache', 'grevy-test-tools');
const COMMAND_TIMEOUT_MS = 600_000;
/** A download may break off. */
const ATTEMPTS = 3;

/** The directory that `install` has filled, now or in an earlier run. */
export function cachedTool(name: string, install: (directory: string) => Promise<unknown>): Promise<string> {
  const directory = join(CACHE, name);
  const done = `${directory}.complete`;
  return withFileLock(`${directory}.lock`, async () => {
    for (let attempt = 1; !existsSync(done); attempt += 1) {
      await rm(directory, { recursive: true, force: true });
      await mkdir(directory);
      try {
        await install(directory);
        await mkdir(done);
      } catch (error) {
        if (attempt === ATTEMPTS) throw error;
      }
    }
    return directory;
  });
}

/** The directory with the programs of a package of conda-forge, which `micromamba` installs. */
export async function condaPrograms(name: string, version: string): Promise<string> {
  const create = ['create', '-q', '-y', '-p', './prefix', '-c', 'conda-forge', `${name}=${version}`];
  const directory = await cachedTool(`${name}-${version}`, (target) => execute('micromamba', create, target));
  return join(directory, 'prefix', 'bin');
}

export async function execute(
  command: string,
  args: readonly string[],
  cwd: string,
  environment: Readonly<Record<string, string>> = {},
): Promise<void> {
  try {
    const env = { ...process.env, ...environment };
    await promisify(execFile)(command, args, { cwd, env, timeout: COMMAND_TIMEOUT_MS });
  } catch (error) {
    // Maven reports the compiler's errors on its standard output, which the error's message leaves out.
    const { message, stdout } = error as Error & { stdout: string };
    throw new Error(`${message}\n${stdout}`, { cause: error });
  }
}

/**
 * One call at a time, because Maven does not lock its local repository. Everything comes from Maven Central, although the POMs of
 * some dependencies name further repositories.
 */
export function maven(args: readonly string[], cwd: string): Promise<void> {
  return withFileLock(join(CACHE, 'maven.lock'), () =>
    execute('mvn', ['-B', '-q', '--ignore-transitive-repositories', ...args], cwd),
  );
}
