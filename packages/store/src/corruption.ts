/** Distinguishes the corruption that LMDB detects from all other errors. */

import { messageOf } from '@grevy/protocol/message-of';
import { CheckpointCorruptionError, CheckpointError, type EntityKey } from './checkpoint-error.js';

const DAMAGE = /MDB_(INVALID|CORRUPTED|PAGE_NOTFOUND|VERSION_MISMATCH|BAD_TXN|CURSOR_FULL)/;

/**
 * The exit code with which the verifying process reports corruption. It differs from 1, which Node.js uses for its own failures.
 */
export const DAMAGE_EXIT_CODE = 65;

/**
 * Matches the error that LMDB returns for every access after a failed write of a meta page, until it is reopened. The data is not
 * damaged.
 */
const REFUSAL = /MDB_PANIC/;

/** Whether an error goes away once all threads have closed the environment and it is reopened. */
export function needsReopening(error: unknown): boolean {
  return error instanceof Error && REFUSAL.test(error.message);
}

/** Runs an LMDB access, and converts its errors into checkpoint errors that say where they occurred. */
export function guarded<T>(directory: string, access: () => T, table?: string, key?: EntityKey): T {
  try {
    return access();
  } catch (error) {
    if (error instanceof CheckpointError || error instanceof RangeError) throw error;
    const detail = messageOf(error);
    if (DAMAGE.test(detail))
      throw new CheckpointCorruptionError(directory, detail, table, key, { cause: error });
    throw new CheckpointError(`The checkpoint in ${directory} cannot be read: ${detail}`, { cause: error });
  }
}
