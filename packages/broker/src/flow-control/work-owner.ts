/** The process that new work or a job belongs to. Only deployed processes are named, so clients cannot invent owners. */
import type { DueCommand, EngineState } from '@grevy/engine';
import type { ValueOf } from '@grevy/protocol';

export interface WorkOwner {
  readonly tenantId: string;
  readonly bpmnProcessId: string;
}

/** For imports, and for commands that name no deployed process. */
const NO_PROCESS: WorkOwner = { tenantId: '', bpmnProcessId: '' };

/** A message or a signal for several processes belongs to the first of them. */
export function ownerOfNewWork({ valueType, value }: DueCommand, state: EngineState): WorkOwner {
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

/** The job of a called process belongs to the process that a client has started. */
export function ownerOfJob(job: ValueOf<'JOB'>, state: EngineState): WorkOwner {
  return state.elementInstances.get(state.rootOf(job.processInstanceKey))?.value ?? job;
}
