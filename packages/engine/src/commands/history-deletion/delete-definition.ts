/**
 * HISTORY_DELETION DELETE_DEFINITION: tells the read models of this partition to remove a definition that a client has deleted
 * together with its history (ADR 125). This command may arrive before the deletion of the definition itself has reached this
 * partition.
 */
import type { CommandHandler } from '../handler.js';

export const deleteDefinitionHistory: CommandHandler<'HISTORY_DELETION'> = {
  process(processing, { value }) {
    const key = processing.newEvent('HISTORY_DELETION', 'DEFINITION_DELETED', value);
    processing.respond('HISTORY_DELETION', 'DEFINITION_DELETED', key, value);
  },
};
