/** Raises and closes incidents (spec 10 §6, spec 13 §9). */
import {
  type ErrorType,
  type JobValue,
  type Key,
  NO_KEY,
  NO_RETRIES_ERROR_TYPES,
  type ValueOf,
} from '@grevy/protocol';
import { isLoopIncident } from '../../chains/loop-incident.js';
import type { ElementContext } from '../../elements/element.js';
import type { Failure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { isTerminating } from '../../state/element-instance.js';
import { NO_PATHS } from '../../state/element-paths.js';
import { requestRelease } from '../instances/suspension.js';

/** Raises an incident on an element, which keeps its state until the incident is resolved or the element is terminated. */
export function raiseIncident(
  context: Pick<ElementContext, 'processing' | 'key' | 'value'>,
  failure: Failure,
): void {
  const { processing, key, value } = context;
  processing.newEvent('INCIDENT', 'CREATED', {
    errorType: failure.errorType,
    errorMessage: failure.message,
    bpmnProcessId: value.bpmnProcessId,
    processDefinitionKey: value.processDefinitionKey,
    processInstanceKey: value.processInstanceKey,
    elementId: value.elementId,
    elementInstanceKey: key,
    jobKey: NO_KEY,
    variableScopeKey: failure.variableScopeKey ?? key,
    tenantId: value.tenantId,
    ...NO_PATHS,
  });
}

/** Closes the incident of an element that is being terminated, if it has one. */
export function resolveElementIncident(processing: Processing, elementInstanceKey: Key): void {
  const incidentKey = processing.state.incidentOfElement(elementInstanceKey);
  if (incidentKey !== undefined) resolve(processing, incidentKey);
}

/** Closes the incident of a job that is being cancelled, if it has one. */
export function resolveJobIncident(processing: Processing, jobKey: Key): void {
  const incidentKey = processing.state.incidentOfJob(jobKey);
  if (incidentKey !== undefined) resolve(processing, incidentKey);
}

function resolve(processing: Processing, incidentKey: Key): void {
  const incident = processing.state.incidents.get(incidentKey);
  if (incident === undefined) return;
  processing.event('INCIDENT', 'RESOLVED', incidentKey, incident.value);
  if (isLoopIncident(incident.value)) resumeLoop(processing, incident.value);
}

/** Lets the tokens continue that were held back by the incident of a runaway loop, however that incident was closed (ADR 266). */
export function resumeLoop(
  processing: Processing,
  { errorMessage, processInstanceKey }: ValueOf<'INCIDENT'>,
): void {
  const { state, command } = processing;
  // The loop gets a new budget of steps only if a client has resolved the incident or modified the instance. Otherwise a loop
  // could renew its own budget by terminating the element at which it was stopped.
  if (command.valueType === 'INCIDENT' || command.valueType === 'PROCESS_INSTANCE_MODIFICATION')
    processing.chain = processing.chains.resumed(errorMessage, command.position);
  const root = state.elementInstances.get(state.rootOf(processInstanceKey));
  if (root !== undefined && !isTerminating(root)) requestRelease(processing, root.key);
}

/** Stops a job on the engine's own decision. A failure without retries raises an incident that every tool can resolve. */
export function failWithoutRetries(
  processing: Processing,
  key: Key,
  job: JobValue,
  errorMessage: string,
): void {
  const failed = { ...job, retries: 0, retryBackoff: 0, errorMessage };
  processing.event('JOB', 'FAILED', key, failed);
  raiseJobIncident(processing, key, failed, NO_RETRIES_ERROR_TYPES[failed.jobKind], errorMessage);
}

export function raiseJobIncident(
  processing: Processing,
  jobKey: Key,
  job: JobValue,
  errorType: ErrorType,
  errorMessage: string,
): void {
  processing.newEvent('INCIDENT', 'CREATED', {
    errorType,
    errorMessage,
    bpmnProcessId: job.bpmnProcessId,
    processDefinitionKey: job.processDefinitionKey,
    processInstanceKey: job.processInstanceKey,
    elementId: job.elementId,
    elementInstanceKey: job.elementInstanceKey,
    jobKey,
    variableScopeKey: job.elementInstanceKey,
    tenantId: job.tenantId,
    ...NO_PATHS,
  });
}
