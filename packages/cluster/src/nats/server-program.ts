/** Finds the `nats-server` program. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { messageOf } from '@grevy/protocol/message-of';
import { ClusterError } from '../cluster-error.js';

/**
 * The oldest supported version. Older versions can lose acknowledged records after a failed write (ADR 267), and move the
 * replicas of a stream differently.
 */
const OLDEST = [2, 15, 0] as const;
/** The version of `nats-server` whose files Grevy can read. NATS may use a different file format in any other version. */
export const TESTED_MINOR_VERSION = '2.15';
const WHERE_TO_GET = `Download ${TESTED_MINOR_VERSION}.x from https://github.com/nats-io/nats-server/releases, and put it on the PATH or set GREVY_NATS_SERVER to its path.`;
const VERSION_TIMEOUT_MS = 10_000;

/**
 * The program names that are searched on the PATH. The first lets an operator give brokers a different server than the rest of
 * the machine uses.
 */
const PROGRAMS = ['grevy-nats-server', 'nats-server'] as const;

/**
 * Finds the `nats-server` program.
 * @param path the configured path; if it is undefined, the PATH is searched
 * @returns the program to run
 * @throws {ClusterError} NO_SERVER
 */
export async function findServerProgram(path: string | undefined): Promise<string> {
  const failures: unknown[] = [];
  for (const program of path === undefined ? PROGRAMS : [path]) {
    try {
      refuseOld(program, await versionOf(program));
      return program;
    } catch (error) {
      if (error instanceof ClusterError) throw error;
      failures.push(error);
    }
  }
  const [cause] = failures;
  throw new ClusterError(
    'NO_SERVER',
    path === undefined
      ? `A cluster needs nats-server 2.15 or newer, and none was found. ${WHERE_TO_GET}`
      : `The nats-server at ${path} does not start: ${messageOf(cause).trim()}. ${WHERE_TO_GET}`,
    { cause },
  );
}

async function versionOf(program: string): Promise<string> {
  return (await promisify(execFile)(program, ['--version'], { timeout: VERSION_TIMEOUT_MS })).stdout;
}

/**
 * Returns the program's major and minor version, such as `2.15`.
 * @throws if the program does not start
 */
export async function minorVersionOf(program: string): Promise<string> {
  return /\d+\.\d+/.exec(await versionOf(program))?.[0] ?? 'of an unknown version';
}

/**
 * Whether a version of `nats-server` is older than the oldest supported version.
 * @param text any text that contains the version
 */
export function isTooOld(text: string): boolean {
  const version = /(\d+)\.(\d+)\.(\d+)/.exec(text)?.slice(1).map(Number) ?? [];
  const difference =
    OLDEST.map((part, index) => (version[index] ?? 0) - part).find((each) => each !== 0) ?? 0;
  return difference < 0;
}

function refuseOld(program: string, output: string): void {
  if (!isTooOld(output)) return;
  throw new ClusterError(
    'NO_SERVER',
    `${program} is ${output.trim()}, which can lose acknowledged records: use 2.15 or newer. ${WHERE_TO_GET}`,
  );
}
