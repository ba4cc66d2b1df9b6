/** Finds the `nats-server` program. */
import { execFile } from 'node:child_process';
import { homedir } from 'node:os';
import { resolve } from 'node:path';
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
const PINNED_PATCH = 4;
/** The version that `grevy nats install` and `grevy demo --cluster` fetch. The image and CI have the same one. */
export const PINNED_VERSION = `${TESTED_MINOR_VERSION}.${PINNED_PATCH}`;
const WHERE_TO_GET = `Run "grevy nats install" to fetch it, or put ${TESTED_MINOR_VERSION}.x on the PATH, or set GREVY_NATS_SERVER to its path.`;
const VERSION_TIMEOUT_MS = 10_000;

/**
 * The program names that are searched on the PATH. The first lets an operator give brokers a different server than the rest of
 * the machine uses.
 */
const PROGRAMS = ['grevy-nats-server', 'nats-server'] as const;

/**
 * Finds the `nats-server` program. It never fetches one.
 * @param path the configured path; if it is undefined, the PATH is searched, and then the cache
 * @returns the program to run
 * @throws {ClusterError} NO_SERVER
 */
export async function findServerProgram(path: string | undefined): Promise<string> {
  if (path !== undefined) return checkedProgram(path);
  let problem = `A cluster needs nats-server ${TESTED_MINOR_VERSION} or newer, and none was found`;
  for (const program of PROGRAMS) {
    const version = await versionOf(program).catch(() => undefined);
    if (version === undefined) continue;
    if (!isTooOld(version)) return program;
    problem = tooOldProblem(program, version);
    break;
  }
  // An upgrade of Grevy may pin a newer patch, and its brokers must still start with the one that was fetched before.
  for (let patch = PINNED_PATCH; patch >= 0; patch -= 1) {
    const version = `${TESTED_MINOR_VERSION}.${patch}`;
    if (await hasVersion(cachedProgram(version), version)) return cachedProgram(version);
  }
  throw new ClusterError('NO_SERVER', `${problem}. ${WHERE_TO_GET}`);
}

async function checkedProgram(path: string): Promise<string> {
  const advice = 'Correct GREVY_NATS_SERVER (grevy.nats.server), or remove it and run "grevy nats install".';
  const version = await versionOf(path).catch((cause: unknown) => {
    const problem = `The nats-server at ${path} does not start: ${messageOf(cause).trim()}`;
    throw new ClusterError('NO_SERVER', `${problem}. ${advice}`, { cause });
  });
  if (isTooOld(version)) throw new ClusterError('NO_SERVER', `${tooOldProblem(path, version)}. ${advice}`);
  return path;
}

/** Returns the path of a version in the user's cache, whether or not it has been fetched. */
export function cachedProgram(version = PINNED_VERSION): string {
  const cache = process.env['XDG_CACHE_HOME'] || resolve(homedir(), '.cache');
  return resolve(cache, 'grevy', `nats-server-${version}`, 'nats-server');
}

/** Whether the program starts and reports this version. */
export async function hasVersion(program: string, version: string): Promise<boolean> {
  return (await versionOf(program).catch(() => '')).trim().endsWith(` v${version}`);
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

function tooOldProblem(program: string, version: string): string {
  return `${program} is ${version.trim()}, which can lose acknowledged records: use ${TESTED_MINOR_VERSION} or newer`;
}
