/**
 * Deletes a process definition (spec 14 §5). The version before the latest one takes over what that waited for with its
 * start events. A definition with running instances drains, and is removed after the last one (spec 36 §8).
 */
import { NO_BYTES, type ProcessValue, type ValueOf } from '@grevy/protocol';
import { isAddedPartition } from '../../behaviours/partitions.js';
import {
  cancelStartTimers,
  closeStartEventSubscriptions,
  createStartTimers,
  openStartEventSubscriptions,
} from '../../behaviours/start-event-subscriptions.js';
import type { Processing } from '../../kernel/processing.js';
import { reportDraining } from '../process-draining/report.js';

export function deleteProcess(
  processing: Processing,
  definition: ProcessValue,
  { deletesHistory }: ValueOf<'RESOURCE_DELETION'>,
): void {
  const { state } = processing;
  const { processDefinitionKey, bpmnProcessId, tenantId } = definition;
  const wasLatest =
    state.latestProcess(bpmnProcessId, tenantId)?.value.processDefinitionKey === processDefinitionKey;
  const deleted = { ...definition, checksum: NO_BYTES, resource: NO_BYTES };
  processing.newEvent('PROCESS', 'DELETING', deleted);
  // Partitions other than the first keep the start timers that an earlier deletion has given to an older version.
  cancelStartTimers(processing, [processDefinitionKey]);
  if (wasLatest) {
    closeStartEventSubscriptions(processing, [processDefinitionKey]);
    const previous = state.latestProcess(bpmnProcessId, tenantId);
    if (previous !== undefined) {
      if (!isAddedPartition(processing)) createStartTimers(processing, previous.value);
      openStartEventSubscriptions(processing, previous.value);
    }
  }
  if (!state.hasRunningInstances(processDefinitionKey)) {
    processing.newEvent('PROCESS', 'DELETED', deleted);
    return;
  }
  const { partitionId } = state;
  const draining = { processDefinitionKey, bpmnProcessId, tenantId, partitionId, deletesHistory };
  processing.newEvent('PROCESS_DRAINING', 'STARTED', draining);
  reportDraining(processing, 'START', draining);
}
