/** Creates the job of a job-based element (spec 10 §4.1, spec 13 §2.2 and §10). */
import { type Expression, JOB_PRIORITY_RANGE, type JobDefinition, jobPriorityOf } from '@grevy/bpmn';
import { isNumber, toDouble } from '@grevy/feel';
import {
  type DocumentEntry,
  documentFromEntries,
  EMPTY_DOCUMENT,
  type JobKind,
  type JobListenerEventType,
  type JsonDocument,
  jsonString,
  NO_JOB_RESULT,
  NO_SECRET_PLACES,
} from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { Failure, isFailure } from '../../failure.js';
import { evaluateString, evaluateTo, type EvaluationContext } from '../variables/expressions.js';
import { publishNewJob } from './jobs.js';
import { linkedResourcesHeader } from './linked-resources.js';
import { evaluateUserTaskHeaders } from '../user-tasks/user-task-properties.js';

/** The properties of a job after their expressions have been evaluated. */
export interface EvaluatedJob {
  readonly type: string;
  readonly retries: number;
  readonly priority: number;
  readonly customHeaders: JsonDocument;
}

/** Evaluates the job's type, retries, priority and headers, in this order, and returns the first failure if there is one. */
export function evaluateJob(
  context: ElementContext,
  definition: JobDefinition,
  variables?: EvaluationContext,
): EvaluatedJob | Failure {
  const { processing, key } = context;
  const type = evaluateString(processing, definition.type, key, variables);
  if (isFailure(type)) return type;
  // No worker can ask for a job without a type.
  if (type.trim() === '') {
    const message = `Expected result of the expression '${definition.type.text}' to be not empty, but was '${type}'.`;
    return new Failure('EXTRACT_VALUE_ERROR', message);
  }
  const retries = evaluateRetries(context, definition.retries, variables);
  if (isFailure(retries)) return retries;
  const priority = evaluatePriority(context, definition.priority, variables);
  if (isFailure(priority)) return priority;
  let entries: DocumentEntry[] = definition.headers.map((header) => [header.key, jsonString(header.value)]);
  if (definition.userTask !== undefined) {
    const reserved = evaluateUserTaskHeaders({ ...context, variables }, definition.userTask);
    if (isFailure(reserved)) return reserved;
    entries.push(...reserved);
  }
  if (definition.linkedResources.length > 0) {
    const header = linkedResourcesHeader(context, definition.linkedResources);
    if (isFailure(header)) return header;
    entries = [...entries.filter(([name]) => name !== header[0]), header];
  }
  return {
    type,
    retries,
    priority,
    customHeaders: entries.length === 0 ? EMPTY_DOCUMENT : documentFromEntries(entries),
  };
}

function evaluateRetries(
  { processing, key }: ElementContext,
  expression: Expression,
  variables?: EvaluationContext,
): number | Failure {
  const evaluated = evaluateTo(processing, expression, key, ['NUMBER'], variables);
  if (isFailure(evaluated)) return evaluated;
  const value = isNumber(evaluated.value) ? evaluated.value : 0;
  const retries = Math.trunc(toDouble(value));
  if ((retries | 0) === retries) return retries | 0;
  const message = `Expected the job retries '${evaluated.text}' to be a 32-bit integer, but was '${String(value)}'.`;
  return new Failure('EXTRACT_VALUE_ERROR', message, key);
}

/**
 * Evaluates the priority of a job (spec 36 §3).
 * @param own the priority expression of the job's element; it defaults to the expression of the process
 */
export function evaluatePriority(
  { processing, key, process }: ElementContext,
  own?: Expression,
  variables?: EvaluationContext,
): number | Failure {
  const expression = own ?? process.jobPriority;
  if (expression === undefined) return 0;
  const evaluated = evaluateTo(processing, expression, key, ['NUMBER'], variables);
  if (isFailure(evaluated)) return evaluated;
  const { text, value } = evaluated;
  const message = `Expected the job priority '${text}' to be ${JOB_PRIORITY_RANGE}, but was '${isNumber(value) ? String(value) : ''}'.`;
  return jobPriorityOf(value) ?? new Failure('EXTRACT_VALUE_ERROR', message, key);
}

/** Writes JOB CREATED. The job is offered to workers after the commit. */
export function createJob(
  context: ElementContext,
  job: EvaluatedJob,
  jobKind: JobKind = 'BPMN_ELEMENT',
  jobListenerEventType: JobListenerEventType = 'UNSPECIFIED',
): void {
  const { processing, key, value, restored } = context;
  const jobValue = {
    type: job.type,
    worker: '',
    deadline: -1,
    retries: job.retries,
    retryBackoff: 0,
    recurringTime: -1,
    timeout: -1,
    customHeaders: job.customHeaders,
    variables: EMPTY_DOCUMENT,
    errorMessage: '',
    errorCode: '',
    bpmnProcessId: value.bpmnProcessId,
    processDefinitionVersion: value.version,
    processDefinitionKey: value.processDefinitionKey,
    processInstanceKey: value.processInstanceKey,
    elementId: value.elementId,
    elementInstanceKey: key,
    tenantId: value.tenantId,
    tags: processing.state.instanceOf(value.processInstanceKey).value.tags,
    jobKind,
    jobListenerEventType,
    changedAttributes: [],
    result: NO_JOB_RESULT,
    priority:
      restored?.keepsJobPriority === true && jobKind === 'BPMN_ELEMENT' ? restored.jobPriority : job.priority,
    leaseToken: '',
    ignoresLease: false,
    expected: '',
    secretPlaces: NO_SECRET_PLACES,
    businessId: '',
    yieldReason: 'NONE' as const,
  };
  const jobKey = processing.newEvent('JOB', 'CREATED', jobValue);
  publishNewJob(processing, jobKey, jobValue);
}
