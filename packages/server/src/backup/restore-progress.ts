/** `restore.json` says how far a restore into the data directory has come, so that the command can be repeated at any point. */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileAtomically } from '@grevy/broker';

export const PROGRESS_FILE = 'restore.json';

export interface RestoreProgress {
  readonly backupId: number;
  readonly partitionCount: number;
  /**
   * Whether the restore was started with `--copy`. This only records the option; the cluster configuration decides whether the
   * restored cluster acts as a copy.
   */
  readonly isCopy?: true;
  /**
   * The phase of the restore on this broker:
   * - `copying`: the data is incomplete, and no server starts on it.
   * - `copied`: all brokers have their data, but some may not know that yet.
   * - `done`: no other broker is waiting for this broker.
   */
  readonly phase: 'copying' | 'copied' | 'done';
}

export function progressOf(
  { backupId, isCopy }: { readonly backupId: number; readonly isCopy?: boolean | undefined },
  partitionCount: number,
): Omit<RestoreProgress, 'phase'> {
  return { backupId, partitionCount, ...(isCopy === true && { isCopy }) };
}

/**
 * Reads the progress of a restore, or returns undefined if none has begun.
 * @throws if the file cannot be read
 */
export async function readProgress(dataDirectory: string): Promise<RestoreProgress | undefined> {
  const file = join(dataDirectory, PROGRESS_FILE);
  if (!existsSync(file)) return undefined;
  const text = await readFile(file, 'utf8');
  try {
    return JSON.parse(text) as RestoreProgress;
  } catch (error) {
    throw new Error(`${file} is damaged. If the restore into this directory has finished, delete the file.`, {
      cause: error,
    });
  }
}

export function writeProgress(dataDirectory: string, progress: RestoreProgress): Promise<void> {
  return writeFileAtomically(join(dataDirectory, PROGRESS_FILE), `${JSON.stringify(progress)}\n`);
}

/** Throws if a restore into the data directory was interrupted, so that the directory has only a part of a backup. */
export async function refuseUnfinishedRestore(dataDirectory: string | undefined): Promise<void> {
  const progress = dataDirectory === undefined ? undefined : await readProgress(dataDirectory);
  if (progress?.phase !== 'copying') return;
  throw new Error(
    `The restore into ${dataDirectory} has not finished. Run "grevy restore --backup-id ${progress.backupId}${progress.isCopy ? ' --copy' : ''}" again.`,
  );
}
