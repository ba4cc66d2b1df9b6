/**
 * Deletes a process definition (spec 14 §5). If it was the latest version, the start events of the previous version
 * become active. A definition with running instances drains, and is removed after the last one (spec 36 §8).
 */
import { NO_BYTES, VALUE_TYPES, type ProcessValue, type ValueOf } from '@grevy/protocol';
import {
  closeStartEventSubscriptions,
  openStartEventSubscriptions,
} from '../../behaviours/events/start-event-subscriptions.js';
import {
  cancelStartTimers,
  createStartTimers,
  planStartTimers,
  withoutPastDates,
} from '../../behaviours/events/start-timers.js';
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
  const previous = wasLatest ? state.latestProcess(bpmnProcessId, tenantId)?.value : undefined;
  // Only partition 1 runs timer start events, the same as after a deployment. Otherwise each partition would start an instance
  // for the same timer.
  const timers =
    previous !== undefined && state.partitionId === 1
      ? planStartTimers(
          state,
          state.processModel(previous.processDefinitionKey),
          previous.checksum,
          definition,
        )
      : [];
  // Start timers are cancelled even if this is not the latest version. A deletion below feature level 6 leaves start timers on
  // every partition, so an older version of the process may have some.
  cancelStartTimers(processing, processDefinitionKey);
  if (wasLatest) {
    closeStartEventSubscriptions(processing, [processDefinitionKey]);
    if (previous !== undefined) {
      createStartTimers(processing, previous, withoutPastDates(processing, previous, timers));
      openStartEventSubscriptions(processing, previous);
    } else if (state.pausedSchedules.of(definition).length > 0) {
      processing.newEvent(
        'SCHEDULE',
        'RESUMED',
        VALUE_TYPES.SCHEDULE.value.create({ tenantId, bpmnProcessId }),
      );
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
