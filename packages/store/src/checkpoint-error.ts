/** The errors of the store. */

import { join } from 'node:path';
import { DATA_FILE } from './environment.js';

/** The key of an entity in the engine's tables. */
export type EntityKey = number | string;

/** Any error of the store. */
export class CheckpointError extends Error {
  override readonly name: string = 'CheckpointError';
}

/**
 * The checkpoint on disk is corrupt. It is never repaired or partly used. Remove the directory to rebuild the state from the log,
 * or restore a backup if the log has been compacted.
 */
export class CheckpointCorruptionError extends CheckpointError {
  override readonly name = 'CheckpointCorruptionError';

  constructor(
    readonly directory: string,
    detail: string,
    readonly table?: string,
    readonly key?: EntityKey,
    options?: ErrorOptions,
  ) {
    const where = table === undefined ? '' : ` in table '${table}'${key === undefined ? '' : `, key ${key}`}`;
    super(
      `The checkpoint in ${join(directory, DATA_FILE)} is corrupted${where}: ${detail}. ` +
        `A broker of a cluster rebuilds it when it starts. Stop a single broker and remove the directory ${directory} to rebuild the state from the log; when the log does not ` +
        'reach back that far, the start says so, and only a backup helps.',
      options,
    );
  }
}

/** The checkpoint was written in a format that this version does not know. */
export class CheckpointFormatError extends CheckpointError {
  override readonly name = 'CheckpointFormatError';

  constructor(
    readonly directory: string,
    readonly found: number,
    readonly supported: number,
  ) {
    super(
      `The checkpoint in ${directory} has format ${found}; this version reads formats up to ${supported}. ` +
        'Start the version that wrote it, or a newer one.',
    );
  }
}

/** A checkpoint could not be written. The previous checkpoint stays valid. */
export class CheckpointWriteError extends CheckpointError {
  override readonly name = 'CheckpointWriteError';
}
