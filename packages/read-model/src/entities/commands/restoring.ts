/** Only an older file can bring back the commands of a gap. */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { CommandTables } from './row.js';

export const COMMAND_RESTORING: Restoring<CommandTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { commands: HISTORY },
};
