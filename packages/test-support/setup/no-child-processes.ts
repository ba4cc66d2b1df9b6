/** Fails a unit test that starts a child process, also if the code under test swallows the error. */
import childProcess from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import { afterAll, afterEach } from 'vitest';

const STARTERS = ['exec', 'execFile', 'execFileSync', 'execSync', 'fork', 'spawn', 'spawnSync'];

const attempts: Error[] = [];

function refuse(command: string): never {
  const error = new Error(
    `A unit test must not start a child process (${command}). Name its file *.system.test.ts.`,
  );
  attempts.push(error);
  throw error;
}

function failAfterAttempt(): void {
  const [first] = attempts.splice(0);
  if (first !== undefined) throw first;
}

Object.assign(childProcess, Object.fromEntries(STARTERS.map((name) => [name, refuse])));
syncBuiltinESMExports();
afterEach(failAfterAttempt);
afterAll(failAfterAttempt);
