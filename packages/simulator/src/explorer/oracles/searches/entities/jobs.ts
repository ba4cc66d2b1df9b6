/** The expected jobs, derived from the records. */
import { keyToText, NO_CATCH_EVENT_FOUND, type RecordOf } from '@grevy/protocol';
import type { Json } from '../../../product.js';
import type { Entity } from '../entity.js';
import type { History } from '../history.js';
import { dateOf, type Group, type Item, lastOf, textOrNull } from '../item.js';
import { placeFields } from './incidents.js';
import { businessIdAt } from './scopes.js';

type JobEvent = RecordOf<'JOB'>;

export const JOBS: Entity = {
  id: ['jobKey'],
  key: 'jobKey',
  itemsOf: (history) => jobLifeCycles(history).map((events) => jobOf(history, events)),
};

export function jobLifeCycles(history: History): readonly Group<JobEvent>[] {
  return history.lifeCyclesOf('JOB').filter(([{ value }]) => !history.isDeleted(value.processInstanceKey));
}

/** Returns the event that ended a job, if any. An uncaught error does not end the job, but raises an incident. */
export function endOf(events: readonly JobEvent[]): JobEvent | undefined {
  return events.findLast(
    ({ intent, value }) =>
      intent === 'COMPLETED' ||
      intent === 'CANCELED' ||
      (intent === 'ERROR_THROWN' && value.elementId !== NO_CATCH_EVENT_FOUND),
  );
}

function jobOf(history: History, events: Group<JobEvent>): Item {
  const [created] = events;
  const { key, value, ...last } = lastOf(events);
  const end = endOf(events);
  const { state, phase, changedMs } = stateOf(history, events);
  const activation = activationsOf(history, created).findLast(({ position }) => position > last.position);
  const { worker, deadline } = activation ?? value;
  const isListenerResult = value.jobKind === 'TASK_LISTENER' && state === 'COMPLETED';
  return {
    ...placeFields(history, value, last.position),
    businessId: businessIdAt(history, value.processInstanceKey, created.position),
    jobKey: keyToText(key),
    type: value.type,
    kind: value.jobKind,
    listenerEventType: value.jobListenerEventType,
    customHeaders: JSON.parse(created.value.customHeaders) as Json,
    priority: value.priority,
    state,
    phase,
    isBackingOff: phase === 'WAITING' && isBackingOff(events),
    retryDate: phase === 'WAITING' && isBackingOff(events) ? dateOf(value.recurringTime) : null,
    isActivated: phase === 'ACTIVATED',
    retries: value.retries,
    worker,
    deadline: deadline > 0 ? dateOf(deadline) : null,
    hasFailedWithRetriesLeft: state === 'FAILED' && value.retries > 0,
    failedAttempts: events.filter(({ intent }) => intent === 'FAILED').length,
    errorCode: textOrNull(value.errorCode),
    errorMessage: textOrNull(value.errorMessage),
    isDenied: isListenerResult ? value.result.denied : null,
    deniedReason: isListenerResult && value.result.denied ? textOrNull(value.result.deniedReason) : null,
    creationTime: dateOf(created.timestamp),
    lastUpdateTime: dateOf(changedMs),
    endTime: dateOf(end?.timestamp),
  };
}

/** Whether the job waits for a retry backoff. A migration or an update does not end the backoff. */
function isBackingOff(events: Group<JobEvent>): boolean {
  const last = events.findLast(({ intent }) => intent !== 'MIGRATED' && !intent.endsWith('UPDATED'));
  return last?.intent === 'FAILED' && last.value.retries > 0 && last.value.retryBackoff > 0;
}

/** Returns a job's activations. They come from JOB_BATCH events, because an activation writes no JOB event. */
function activationsOf(history: History, { key }: JobEvent) {
  return history.eventsOf('JOB_BATCH').flatMap(({ value, position, timestamp }) => {
    const job = value.jobs[value.jobKeys.indexOf(key)];
    return job === undefined ? [] : [{ ...job, intent: 'ACTIVATED', position, timestamp } as const];
  });
}

type Phase = 'WAITING' | 'ACTIVATED' | 'BLOCKED' | 'ENDED';

/**
 * Derives a job's state and phase. The state is the intent of the last event, or CREATED once the job is activatable again (spec
 * 20 §5).
 */
function stateOf(history: History, events: Group<JobEvent>) {
  const end = endOf(events);
  const incidents = history
    .eventsOf('INCIDENT')
    .filter(({ intent, value }) => value.jobKey === events[0].key && intent !== 'MIGRATED')
    .filter(({ position }) => end === undefined || position < end.position)
    .map(({ intent, position, timestamp }) => ({ intent: `INCIDENT_${intent}`, position, timestamp }));
  const changes = [...events, ...activationsOf(history, events[0]), ...incidents];
  let [state, changedMs] = ['CREATED', 0];
  let phase: Phase = 'WAITING';
  for (const { intent, timestamp } of changes.sort((one, other) => one.position - other.position)) {
    changedMs = timestamp;
    if (intent === 'INCIDENT_CREATED') phase = 'BLOCKED';
    else if (intent === 'ACTIVATED') phase = 'ACTIVATED';
    else if (intent.endsWith('_KEPT')) phase = 'WAITING';
    else if (intent === 'TIMED_OUT' || intent === 'FAILED') [state, phase] = [intent, 'WAITING'];
    else if (['RECURRED_AFTER_BACKOFF', 'YIELDED', 'INCIDENT_RESOLVED'].includes(intent)) {
      [state, phase] = ['CREATED', 'WAITING'];
    } else if (intent !== 'TIMEOUT_UPDATED' && intent !== 'UPDATED') state = intent;
  }
  return { state, phase: end === undefined ? phase : 'ENDED', changedMs };
}
