/**
 * Restores published messages after a gap in the history. The only source for them is an older database file of the read model.
 */
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { MessageTables } from './row.js';

export const MESSAGE_RESTORING: Restoring<MessageTables> = {
  fromState: 'The state that the engine hands over has no buffered messages.',
  olderRows: { messageBusinessIds: HISTORY, messages: HISTORY },
};
