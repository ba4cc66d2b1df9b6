/** The commands of a gap can be restored only from an older file. */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { CommandTables } from './row.js';

export const COMMAND_RESTORING: Restoring<CommandTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { commands: HISTORY },
};
