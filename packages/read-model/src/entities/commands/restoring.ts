/**
 * Restores the command log after a gap in the history. Commands are not in the engine's state, so they can come only from an
 * older file.
 */
import { HISTORY, ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { CommandTables } from './row.js';

export const COMMAND_RESTORING: Restoring<CommandTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { commands: HISTORY },
};
