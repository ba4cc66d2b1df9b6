/** The process that new work or a batch of records belongs to. Only deployed processes are named, so clients cannot invent owners. */
import type { DueCommand, EngineState } from '@grevy/engine';
import type { AnyRecord } from '@grevy/protocol';

export interface WorkOwner {
  readonly tenantId: string;
  readonly bpmnProcessId: string;
}

/** For imports, and for other commands that start or advance no process. */
const NO_PROCESS: WorkOwner = { tenantId: '', bpmnProcessId: '' };

/** A message or a signal for several processes belongs to the first of them. */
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

/** The records of a called process belong to the process that a client has started. */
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
    // If the parent has ended in this batch, its own records follow.
    const root = state.elementInstances.get(state.rootOf(value.parentProcessInstanceKey));
    if (root !== undefined) return root.value;
  }
  return NO_PROCESS;
}
