/** Projects JOB and JOB_BATCH events. */
import {
  JOB_KINDS,
  JOB_LISTENER_EVENT_TYPES,
  KEPT_JOB_RESULTS,
  type KeptJobResult,
  NO_CATCH_EVENT_FOUND,
  type ValueOf,
} from '@grevy/protocol';
import { MAX_FAILURE_MESSAGE_LENGTH } from '../../limits.js';
import type { ProjectedEvent } from '../../projection/projected-event.js';
import type { Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { typeWithinTenant } from './job-activations.js';
import { JOB_STATES, JobPhase, type JobRow, type JobState } from './row.js';

export type JobEvents = 'JOB' | 'JOB_BATCH';

export function projectJobs(tables: Tables): Projector<JobEvents> {
  return {
    JOB: (event) => applyJob(tables, event),
    JOB_BATCH: (event) => applyJobBatch(tables, event),
  };
}

export function applyJob(tables: Tables, event: ProjectedEvent<'JOB'>): void {
  const { value, intent } = event;
  tables.changes.touch(value.processInstanceKey, value.processDefinitionKey);
  const job = tables.jobs.find(event.key) ?? createJob(tables, event);
  switch (intent) {
    case 'CREATED':
    case 'RECURRED_AFTER_BACKOFF':
    case 'YIELDED':
      change('CREATED', JobPhase.WAITING);
      break;
    case 'TIMED_OUT':
      change('TIMED_OUT', JobPhase.WAITING);
      noteTimeout(tables, event);
      break;
    case 'FAILED':
      change('FAILED', phaseAfterFailure(value));
      noteFailure(tables, event);
      noteKeptResult(tables, event.key, undefined);
      break;
    case 'COMPLETION_KEPT':
    case 'FAILURE_KEPT':
    case 'ERROR_KEPT':
      tables.jobs.change(job, { phase: JobPhase.WAITING, updatedMs: event.timestamp });
      noteKeptResult(tables, event.key, intent);
      break;
    case 'COMPLETED':
      change(intent, JobPhase.ENDED);
      if (value.jobKind === 'TASK_LISTENER') noteListenerResult(tables, event);
      break;
    case 'CANCELED':
      change(intent, JobPhase.ENDED);
      break;
    case 'ERROR_THROWN':
      change(intent, value.elementId === NO_CATCH_EVENT_FOUND ? JobPhase.BLOCKED : JobPhase.ENDED);
      if (job.phase === JobPhase.BLOCKED) noteUncaughtError(tables, event);
      noteKeptResult(tables, event.key, undefined);
      break;
    case 'RETRIES_UPDATED':
      change(intent, job.phase);
      break;
    case 'PRIORITY_UPDATED':
      change(intent, job.phase);
      notePriority(tables, event.key, value.priority);
      break;
    case 'TIMEOUT_UPDATED':
      if (isReportedAs8_10(event)) change(intent, job.phase);
      else tables.jobs.change(job, { deadlineMs: value.deadline, updatedMs: event.timestamp });
      break;
    case 'MIGRATED':
      job.element = tables.elements.idOf(value.processDefinitionKey, value.elementId);
      tables.jobs.put(job);
      change(intent, job.phase);
      break;
  }

  function change(state: JobState, phase: number): void {
    job.state = JOB_STATES.indexOf(state);
    job.phase = phase;
    job.updatedMs = event.timestamp;
    job.endedMs = phase === JobPhase.ENDED ? event.timestamp : null;
    job.retries = value.retries;
    job.worker = value.worker;
    job.deadlineMs = value.deadline > 0 ? value.deadline : null;
    job.retryMs = phase === JobPhase.BACKING_OFF ? value.recurringTime : null;
    job.errorCode = textOrNull(value.errorCode);
    job.errorMessage = textOrNull(value.errorMessage);
    tables.jobs.changed(job);
  }
}

/**
 * Returns whether the server presents itself as Camunda 8.10 or later (`grevy.compatibility`). Only then does it show the job
 * state TIMEOUT_UPDATED, which clients of 8.9 cannot read.
 */
function isReportedAs8_10({ brokerVersion = '' }: ProjectedEvent<'JOB'>): boolean {
  return /^8\.\d\d\./.test(brokerVersion);
}

export function notePriority(tables: Tables, key: number, priority: number): void {
  tables.statements.add('INSERT OR REPLACE INTO jobPriorities (job, priority) VALUES (?, ?)', key, priority);
}

export function noteLease(tables: Tables, key: number): void {
  tables.statements.add('INSERT OR IGNORE INTO leasedJobs (job) VALUES (?)', key);
}

export function noteKeptResult({ statements }: Tables, key: number, result: KeptJobResult | undefined): void {
  if (result === undefined) statements.add('DELETE FROM keptJobResults WHERE job = ?', key);
  else
    statements.add(
      'INSERT OR REPLACE INTO keptJobResults (job, result) VALUES (?, ?)',
      key,
      KEPT_JOB_RESULTS.indexOf(result),
    );
}

function noteFailure(tables: Tables, { key, value, position, timestamp }: ProjectedEvent<'JOB'>): void {
  tables.statements.add(
    'INSERT OR REPLACE INTO jobFailures (job, since, failedMs, retries, worker, message, yieldReason) VALUES (?, ?, ?, ?, ?, ?, ?)',
    key,
    position,
    timestamp,
    value.retries,
    value.worker,
    value.errorMessage.slice(0, MAX_FAILURE_MESSAGE_LENGTH),
    value.yieldReason === 'NONE' ? null : value.yieldReason,
  );
}

function noteTimeout(tables: Tables, { key, timestamp }: ProjectedEvent<'JOB'>): void {
  tables.statements.add(
    'INSERT INTO jobTimeouts (job, count, firstMs) VALUES (?, 1, ?) ON CONFLICT (job) DO UPDATE SET count = count + 1',
    key,
    timestamp,
  );
}

function noteUncaughtError(tables: Tables, { key, value, position, timestamp }: ProjectedEvent<'JOB'>): void {
  tables.statements.add(
    'INSERT OR REPLACE INTO uncaughtErrors (job, since, thrownMs, worker, code, message) VALUES (?, ?, ?, ?, ?, ?)',
    key,
    position,
    timestamp,
    value.worker,
    value.errorCode,
    value.errorMessage,
  );
}

function noteListenerResult(tables: Tables, { key, value: { result } }: ProjectedEvent<'JOB'>): void {
  tables.statements.add(
    'INSERT OR REPLACE INTO listenerResults (job, isDenied, deniedReason) VALUES (?, ?, ?)',
    key,
    Number(result.denied),
    result.denied ? textOrNull(result.deniedReason) : null,
  );
}

function phaseAfterFailure({ retries, retryBackoff }: ValueOf<'JOB'>): number {
  if (retries <= 0) return JobPhase.BLOCKED;
  return retryBackoff > 0 ? JobPhase.BACKING_OFF : JobPhase.WAITING;
}

/** Updates the jobs of an activated batch, because an activation writes no JOB events. */
export function applyJobBatch(tables: Tables, event: ProjectedEvent<'JOB_BATCH'>): void {
  if (event.intent !== 'ACTIVATED' || event.value.jobs.length === 0) return;
  const { value, timestamp } = event;
  tables.jobActivations.add(tables.names.idOf(value.type), timestamp);
  value.jobKeys.forEach((key, index) => {
    const activated = value.jobs[index];
    const job = tables.jobs.find(key);
    if (job === undefined || activated === undefined) return;
    tables.jobActivations.add(tables.names.idOf(typeWithinTenant(value.type, activated.tenantId)), timestamp);
    tables.changes.touch(activated.processInstanceKey, activated.processDefinitionKey);
    job.phase = JobPhase.ACTIVATED;
    job.updatedMs = timestamp;
    job.worker = activated.worker;
    job.deadlineMs = activated.deadline;
    job.retryMs = null;
    if (value.withLease) noteLease(tables, key);
    tables.jobs.changed(job);
  });
}

function createJob(tables: Tables, { key, value, timestamp }: ProjectedEvent<'JOB'>): JobRow {
  const job: JobRow = {
    key,
    instance: value.processInstanceKey,
    elementInstance: value.elementInstanceKey,
    element: tables.elements.idOf(value.processDefinitionKey, elementIdOf(tables, value)),
    type: tables.names.idOf(value.type),
    headers: value.customHeaders === '{}' ? null : value.customHeaders,
    kind: JOB_KINDS.indexOf(value.jobKind),
    listenerEventType: JOB_LISTENER_EVENT_TYPES.indexOf(value.jobListenerEventType),
    createdMs: timestamp,
    updatedMs: timestamp,
    state: 0,
    phase: JobPhase.WAITING,
    endedMs: null,
    retries: value.retries,
    worker: value.worker,
    deadlineMs: null,
    retryMs: null,
    errorCode: null,
    errorMessage: null,
  };
  tables.jobs.put(job);
  if (value.priority !== 0) notePriority(tables, key, value.priority);
  return job;
}

/**
 * Returns the element id of a job or an incident. After an uncaught BPMN error, the record has the placeholder
 * `NO_CATCH_EVENT_FOUND` instead, so the id is looked up through the element instance.
 */
export function elementIdOf(
  tables: Tables,
  { elementId, elementInstanceKey }: ValueOf<'JOB' | 'INCIDENT'>,
): string {
  if (elementId !== NO_CATCH_EVENT_FOUND) return elementId;
  const element = tables.elementInstances.find(elementInstanceKey)?.element;
  return element === undefined ? elementId : (tables.elementIdOf(element) ?? elementId);
}

function textOrNull(text: string): string | null {
  return text === '' ? null : text;
}
