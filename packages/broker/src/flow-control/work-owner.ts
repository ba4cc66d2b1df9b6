/**
 * Finds the process that owns a command for new work or a batch of records, for flow control. Only a deployed process can be an
 * owner. Otherwise clients could create any number of owners by sending made-up process ids.
 */
import type { DueCommand, EngineState } from '@grevy/engine';
import type { AnyRecord } from '@grevy/protocol';

export interface WorkOwner {
  readonly tenantId: string;
  readonly bpmnProcessId: string;
}

/** The owner of imports, and of other commands that start or advance no process. */
const NO_PROCESS: WorkOwner = { tenantId: '', bpmnProcessId: '' };

/**
 * Returns the process that a command for new work belongs to. If a message or a signal starts several processes, this returns the
 * first one.
 */
export function ownerOfNewWork({ valueType, value }: DueCommand | AnyRecord, state: EngineState): WorkOwner {
  let found: { readonly value: WorkOwner } | undefined;
  if (valueType === 'PROCESS_INSTANCE_CREATION' && value.bpmnProcessId !== '')
    found = state.latestProcess(value.bpmnProcessId, value.tenantId);
  else if (valueType === 'PROCESS_INSTANCE_CREATION' || valueType === 'CONDITIONAL_EVALUATION')
    found = state.activeProcess(value.processDefinitionKey);
  else if (valueType === 'MESSAGE' || valueType === 'MESSAGE_CORRELATION')
    found = state.messageStartEventSubscriptions.ofMessage(value.tenantId, value.name)[0];
  else if (valueType === 'SIGNAL')
    found = state.signalSubscriptions.oldestOf(value.signalName, value.tenantId);
  return found?.value ?? NO_PROCESS;
}

/** Returns the process that a batch of records belongs to. The records of a called process count for its root process. */
export function ownerOfBatch(
  command: AnyRecord,
  records: readonly AnyRecord[],
  state: EngineState,
): WorkOwner {
  const started = ownerOfNewWork(command, state);
  if (started !== NO_PROCESS) return started;
  for (const { recordType, valueType, value } of records) {
    if (valueType !== 'PROCESS_INSTANCE' || recordType !== 'EVENT') continue;
    if (value.parentProcessInstanceKey <= 0) return value;
    // If the root instance has ended in this batch, it is no longer in the state. The search then continues, and finds the root
    // instance's own records later in the batch.
    const root = state.elementInstances.get(state.rootOf(value.parentProcessInstanceKey));
    if (root !== undefined) return root.value;
  }
  return NO_PROCESS;
}
