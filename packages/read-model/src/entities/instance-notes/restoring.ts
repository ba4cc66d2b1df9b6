/** The notes of a gap can be restored only from an older file. */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { InstanceNoteTables } from './row.js';

export const INSTANCE_NOTE_RESTORING: Restoring<InstanceNoteTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { instanceNotes: HISTORY, signalSenders: HISTORY },
};
