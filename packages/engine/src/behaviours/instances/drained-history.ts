/** Deletes the history of an instance whose definition was deleted with its history while the instance ran (ADR 119). */
import { NO_KEY, type ProcessInstanceValue, VALUE_TYPES } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';

/**
 * Requests the deletion of an ended instance's history, if its definition was deleted together with its history while the
 * instance was still running.
 */
export function deleteHistoryIfDraining(processing: Processing, process: ProcessInstanceValue): void {
  if (processing.state.drainingDefinitions.ownOf(process.processDefinitionKey)?.deletesHistory !== true)
    return;
  const { processInstanceKey: resourceKey, tenantId } = process;
  const value = VALUE_TYPES.HISTORY_DELETION.value.create({
    resourceKey,
    resourceType: 'PROCESS_INSTANCE',
    tenantId,
  });
  processing.followUpInNextBatch('HISTORY_DELETION', 'DELETE', NO_KEY, value);
}
