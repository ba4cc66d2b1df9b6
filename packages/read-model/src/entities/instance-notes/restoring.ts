/** Only an older file can bring back the notes of a gap. */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { InstanceNoteTables } from './row.js';

export const INSTANCE_NOTE_RESTORING: Restoring<InstanceNoteTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { instanceNotes: HISTORY, signalSenders: HISTORY },
};
