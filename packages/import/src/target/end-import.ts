/** `grevy import release` and `grevy import abort` (spec 37 §4). Both may be repeated. */
import { IMPORT_PATHS } from '@grevy/api';
import { MAX_RETRY_MS, RELEASE_POLL_MS } from '../limits.js';
import { ImportError } from './import-error.js';
import { formatStored, type ImportState, readImportState } from './import-status.js';
import type { ServerConnection } from './server-connection.js';

/** Is called before the step that cannot be undone, and throws to prevent it. */
export type Confirm = (state: ImportState) => Promise<void>;

const ON_EXPORT_HOLD =
  'The server is on hold for an export, not for an import. "grevy export --lift-hold" lets it go on.';

/**
 * Releases a complete import, so that the server starts running its instances.
 * @throws ImportError if the server has no import, or only a part of it
 */
export async function releaseImport(server: ServerConnection, confirm?: Confirm): Promise<ImportState> {
  let state = await readImportState(server);
  if (state.phase === 'released') return state;
  if (state.phase === 'exporting') throw new ImportError(ON_EXPORT_HOLD);
  if (state.phase === 'none')
    throw new ImportError('The server has no import. Run "grevy import apply" first.');
  if (state.phase === 'importing') {
    if (!state.isComplete)
      throw new ImportError(
        `The import is incomplete: the server has ${formatStored(state)}. Run "grevy import apply" again.`,
      );
    await confirm?.(state);
  }
  await server.json('POST', IMPORT_PATHS.release, { bundleId: state.importId });
  const deadlineMs = server.transport.monotonicMs() + MAX_RETRY_MS;
  while ((state = await readImportState(server)).phase !== 'released') {
    if (server.transport.monotonicMs() > deadlineMs)
      throw new ImportError(
        'The release has not reached all partitions yet. It goes on by itself; see "grevy import status".',
      );
    await server.transport.pause(RELEASE_POLL_MS);
  }
  return state;
}

/**
 * Aborts the server's import, and returns whether there was one.
 * @throws ImportError if the import has already been released
 */
export async function abortImport(server: ServerConnection, confirm?: Confirm): Promise<boolean> {
  const state = await readImportState(server);
  if (state.phase === 'none') return false;
  if (state.phase === 'exporting') throw new ImportError(ON_EXPORT_HOLD);
  if (state.phase !== 'importing')
    throw new ImportError('The import has been released, and cannot be aborted.');
  await confirm?.(state);
  await server.json('POST', IMPORT_PATHS.abort, { bundleId: state.importId });
  return true;
}
