/** Pages through the events of an instance and formats them as sentences, for the monitor and the command line. */
import type { Actor } from './grevy/actor.js';
import type { EventOmission, EventScope, InstanceEvent, InstanceEvents } from './grevy/instance-events.js';
import { entryOf, formatUnknownKind } from './unknown-kind.js';

export interface WantedEvents {
  readonly limit: number;
  readonly allSteps: boolean;
}

/** Returns the path of the latest events, or of the events before `known`. */
export function eventsPath(key: string, { limit, allSteps }: WantedEvents, known?: InstanceEvents): string {
  const page =
    known === undefined ? limit : `${limit - known.items.length}&before=${known.earlierCursor ?? ''}`;
  return `/grevy/process-instances/${encodeURIComponent(key)}/events?allSteps=${allSteps}&limit=${page}`;
}

export function lacksEarlierEvents(
  { items, earlierCursor }: InstanceEvents,
  { limit }: WantedEvents,
): boolean {
  return earlierCursor !== null && items.length < limit;
}

export function withEarlierEvents(known: InstanceEvents, earlier: InstanceEvents): InstanceEvents {
  return { ...earlier, items: [...earlier.items, ...known.items] };
}

const OMISSION_WORDS: Readonly<Record<EventOmission, string>> = {
  BEFORE_HISTORY:
    'This instance was imported, or began before the history that is kept. Earlier events and their people may be missing.',
  GAP: 'The history has a gap during this instance, so events may be missing.',
  REMOVED: 'Older events or called instances have been removed from the history.',
  NOT_PERMITTED: 'Events of processes that you may not read are left out.',
  TOO_MANY_CALLS: 'There are too many called instances to list the events of all. Open one to see its own.',
  PARTITION_UNAVAILABLE: 'A partition does not respond, so senders and missed messages may be left out.',
};

export function formatOmission(omission: EventOmission): string {
  return entryOf(OMISSION_WORDS, omission, (name) => `Some events may be missing: ${name}.`);
}

/** A sentence in three parts, so that a page can make a link of its subject. */
export type EventSentence = readonly [before: string, subject: string, after: string];

export interface PeopleNames {
  readonly user: (username: string) => string;
  readonly group: (groupId: string) => string;
}

const IDS: PeopleNames = { user: (username) => username, group: (groupId) => groupId };

export function sentenceOf(event: InstanceEvent, names = IDS): EventSentence {
  const { element, processName: process, version, actor, assignee, failures } = event;
  const name = element === null ? process : formatScope(element);
  const isNamed = element !== null && element.name !== element.id;
  const who = actor === null || actor.kind === 'WORKER' ? undefined : formatActor(actor, names);
  const batch = event.isBatchOperation ? ' in a batch operation' : '';
  const done = (verb: string, subject: string, rest = ''): EventSentence =>
    who === undefined
      ? ['', subject, ` was ${verb}${rest}${batch}`]
      : [`${who} ${verb} `, subject, rest + batch];
  const worker = actor?.kind === 'WORKER' ? ` by the worker ${actor.name ?? ''}` : '';
  const sender = who === undefined ? '' : `, sent by ${who.replace(/^The client/, 'the client')}`;
  const error = event.errorCode === null ? 'an error' : `the error ${event.errorCode}`;
  const targets = (event.targets ?? []).map((target) => target.name).join(', ');
  const ofVersion = version === null ? '' : ` v${version}`;
  switch (event.kind) {
    case 'INSTANCE_STARTED':
      if (event.restart !== undefined) {
        const { from, sourceProcessInstanceKey: source } = event.restart;
        const point = from === 'BEGINNING' ? ' from the beginning' : targets && ` at ${targets}`;
        return done('restarted', process, `${ofVersion}${point}, in place of the instance ${source}`);
      }
      return done(
        'started',
        process,
        `${ofVersion}${isNamed ? ` at ${name}` : ''}${event.signalName === null ? '' : ` with the signal ${event.signalName}`}`,
      );
    case 'INSTANCE_COMPLETED':
      return ['', process, isNamed ? ` ended at ${name}` : ' ended'];
    case 'INSTANCE_CANCELED':
      return element === null ? done('canceled', process) : ['', process, ` ended with ${error}`];
    case 'INSTANCE_OUTCOME_UNKNOWN':
    case 'ELEMENT_OUTCOME_UNKNOWN':
      return ['', name, ' ended in a gap of the history'];
    case 'ELEMENT_COMPLETED':
      if (event.signalName !== null) return [`The signal ${event.signalName} arrived at `, name, sender];
      if (element?.type.endsWith('_EVENT') === true) return ['Reached ', name, ''];
      if (element?.type.endsWith('_GATEWAY') === true) return ['Passed ', name, ''];
      // If no user is recorded as having completed the task, the sentence only says who was assigned, because somebody else may
      // have completed it.
      if (actor?.kind === 'USER' || assignee === null) return done('completed', name, worker);
      return done('completed', name, `${worker} while it was assigned to ${names.user(assignee)}`);
    case 'ELEMENT_CANCELED':
      return ['', name, ' was canceled'];
    case 'ERROR_THROWN':
      return ['', name, ` ended with ${error}`];
    case 'ESCALATION_THROWN':
      return ['', name, ' threw an escalation'];
    case 'MESSAGE_RECEIVED':
      return [`The message ${event.messageName ?? ''} arrived at `, name, sender];
    case 'MESSAGE_MISSED':
      return [`The message ${event.messageName ?? ''} missed `, name, sender];
    case 'JOB_TIMED_OUT':
      return ['The job of ', name, ` timed out${worker.replace(' by ', ' at ')}, and may run again`];
    case 'JOB_FAILED':
      return [`Attempt ${failures ?? 1} failed at `, name, ''];
    case 'INCIDENT_CREATED':
      return ['An incident stopped ', name, (failures ?? 0) > 1 ? ` after ${failures} failed attempts` : ''];
    case 'INCIDENT_RESOLVED':
      return who === undefined
        ? ['The incident at ', name, ' was resolved']
        : [`${who} resolved the incident at `, name, batch];
    case 'JOB_UPDATED':
      return [`${who ?? 'Somebody'} updated the job of `, name, batch];
    case 'JOB_RETRIED':
      return done('retried', name);
    case 'TASK_ASSIGNED':
      if (actor?.kind === 'USER' && actor.name === assignee) return done('claimed', name);
      return done('assigned', name, ` to ${names.user(assignee ?? '')}`);
    case 'TASK_ASSIGNED_TO_GROUP':
      return done('assigned', name, ` to the group ${names.group(assignee ?? '')}`);
    case 'TASK_UNASSIGNED':
      return done('unassigned', name);
    case 'TASK_UPDATED':
      return done('updated', name);
    case 'TASK_CHANGE_DENIED':
      return [`${who ?? 'Somebody'} tried to change or complete `, name, ''];
    case 'VARIABLES_SET':
      return [`${who ?? 'Somebody'} changed variables of `, process, ''];
    case 'VARIABLES_WRITTEN':
      return [`Variables were set ${element === null ? 'in' : 'at'} `, name, ''];
    case 'MODIFIED':
      return [`${who ?? 'Somebody'} moved tokens in `, process, `${targets && ` to ${targets}`}${batch}`];
    case 'ROW_SKIPPED':
      return [`${who ?? 'Somebody'} skipped a row of `, name, ''];
    case 'MIGRATED':
      return [
        `${who ?? 'Somebody'} migrated the instance${version === null ? ', which now runs ' : ' to '}`,
        process,
        ofVersion + batch,
      ];
    case 'SUSPENDED':
      return done('suspended', process);
    case 'RESUMED':
      return done('resumed', process);
    case 'CANCELING':
      return [`${who ?? 'Somebody'} began to cancel `, process, batch];
    case 'CHANGED':
      return done('changed', name);
    default:
      return ['', name, `: ${formatUnknownKind(event.kind)}`];
  }
}

/** Formats an actor for a sentence. A client that has not signed in has no name, and becomes "A client". */
function formatActor({ kind, name }: Actor, names: PeopleNames): string {
  if (name === null) return 'A client';
  return kind === 'USER' ? names.user(name) : `The client ${name}`;
}

/** The loop items and call activities around an event. Empty if there are none. */
export function formatScopes({ scopes }: InstanceEvent): string {
  return scopes.map(formatScope).join(' › ');
}

function formatScope({ name, item }: EventScope): string {
  return item === null ? name : `${name} #${item}`;
}
