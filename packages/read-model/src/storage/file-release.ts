/**
 * Releases the files of closed connections of `@photostructure/sqlite` (ADR 117). That package cannot finalize a statement, and
 * SQLite keeps a file open until its last statement is garbage collected. Windows can neither rename nor delete such a file.
 */
// eslint-disable-next-line no-restricted-imports -- native finalizers run in the real event loop, whatever the Runtime says
import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';

let collectGarbage: (() => void) | undefined;
let released = Promise.resolve();
let isScheduled = false;

/**
 * Schedules a garbage collection, which releases the files that closed SQLite connections still hold open. Connections that are
 * closed in the same turn of the event loop share one collection.
 */
export function releaseClosedFiles(): void {
  if (isScheduled) return;
  isScheduled = true;
  released = nextTurn().then(() => {
    isScheduled = false;
    (collectGarbage ??= garbageCollector())();
    return nextTurn();
  });
}

/** Resolves when the files of all connections that this thread has closed may be renamed or deleted. */
export function closedFilesReleased(): Promise<void> {
  return released;
}

/**
 * Returns V8's `gc` function. It is taken from a new VM context, because `--expose-gc`, when set at run time, affects only the
 * contexts that are created afterwards.
 */
function garbageCollector(): () => void {
  setFlagsFromString('--expose-gc');
  return runInNewContext('gc') as () => void;
}
