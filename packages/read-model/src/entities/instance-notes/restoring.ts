/**
 * Restores instance notes after a gap in the history. They are not in the engine's state, so they can come only from an older
 * file.
 */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { InstanceNoteTables } from './row.js';

export const INSTANCE_NOTE_RESTORING: Restoring<InstanceNoteTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { instanceNotes: HISTORY, signalSenders: HISTORY },
};
