/**
 * Protects the broker from a checkpoint that is so damaged that reading it crashes the process.
 *
 * A marker file exists from opening until recovery has read what it needs, and after damage was found. If a start finds the
 * marker, a child process reads the checkpoint first, so that only the child can crash.
 */

import { execFile, spawnSync } from 'node:child_process';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CheckpointCorruptionError, CheckpointError } from './checkpoint-error.js';
import { DAMAGE_EXIT_CODE } from './corruption.js';
import { DEFAULT_MAP_SIZE_BYTES } from './limits.js';

const MARK_FILE = 'unread';
/** Windows has exit codes in place of these signals: an access violation, an in-page error and an abort. */
const CRASHES: readonly unknown[] = ['SIGSEGV', 'SIGBUS', 'SIGABRT', 0xc0000005, 0xc0000006, 0xc0000409];
const VERIFIER = fileURLToPath(new URL('./verify-checkpoint.js', import.meta.url));

/**
 * Writes the marker file. If one already exists, a child process verifies the checkpoint first.
 * @throws CheckpointCorruptionError if that verification finds damage or crashes.
 */
export function beginFirstReading(directory: string, mapSizeBytes: number): void {
  const mark = join(directory, MARK_FILE);
  if (existsSync(mark)) requireReadable(directory, mapSizeBytes);
  writeFileSync(mark, '');
}

/** Makes the next start verify the whole checkpoint. */
export function markUnread(directory: string): void {
  try {
    writeFileSync(join(directory, MARK_FILE), '');
  } catch {
    // The error is ignored, so that a full disk does not hide the damage that the caller is reporting.
  }
}

/** Removes the marker file, once recovery has read what it needs. */
export function endFirstReading(directory: string): void {
  rmSync(join(directory, MARK_FILE), { force: true });
}

/**
 * Verifies a copy of a checkpoint in a child process, before it is used. The copy must not be open elsewhere.
 * @throws CheckpointCorruptionError if it is damaged or incomplete
 */
export async function verifyCopy(directory: string): Promise<void> {
  const failure = await runVerifier([directory, String(DEFAULT_MAP_SIZE_BYTES)]);
  if (failure !== undefined) throw new CheckpointCorruptionError(directory, failure.detail);
}

/**
 * Verifies, in a child process, a checkpoint that is in use.
 * @throws CheckpointCorruptionError if it is damaged, and CheckpointError if the process fails for another reason
 */
export async function verifyInUse(
  directory: string,
  mapSizeBytes: number,
  closed: AbortSignal,
): Promise<void> {
  const failure = await runVerifier([directory, String(mapSizeBytes)], closed);
  if (failure === undefined || closed.aborted) return;
  if (failure.isDamaged) throw new CheckpointCorruptionError(directory, failure.detail);
  throw new CheckpointError(`The checkpoint in ${directory} could not be verified: ${failure.detail}`);
}

/** Copies the entries of a checkpoint into an empty directory and verifies them there, in a process of its own. */
export async function copyVerified(
  source: string,
  target: string,
  mapSizeBytes: number,
  signal: AbortSignal,
): Promise<void> {
  const failure = await runVerifier([target, String(mapSizeBytes), source], signal);
  if (failure !== undefined)
    throw new CheckpointError(`The checkpoint could not be rewritten: ${failure.detail}`);
}

/** Runs the verifier in a child process. Resolves to its failure, or to undefined if it has succeeded. */
function runVerifier(
  args: readonly string[],
  signal?: AbortSignal,
): Promise<{ readonly detail: string; readonly isDamaged: boolean } | undefined> {
  return new Promise((resolve) => {
    execFile(process.execPath, [VERIFIER, ...args], { signal }, (error, _output, stderr) => {
      if (error === null) return resolve(undefined);
      const isDamaged = error.code === DAMAGE_EXIT_CODE || CRASHES.includes(error.signal ?? error.code);
      resolve({ detail: stderr.trim() || error.message, isDamaged });
    });
  });
}

function requireReadable(directory: string, mapSizeBytes: number): void {
  const child = spawnSync(process.execPath, [VERIFIER, directory, String(mapSizeBytes)], {
    encoding: 'utf8',
  });
  if (child.status === 0) return;
  const detail =
    child.signal === null ? child.stderr.trim() : `the process that read it was killed by ${child.signal}`;
  throw new CheckpointCorruptionError(directory, detail);
}
