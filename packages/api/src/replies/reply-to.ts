/**
 * Derives the reply to a message from the history of the instance that has received it (ADR 370).
 * Invariant: a reply with variables has those of its own message's work, however many other messages are handled meanwhile.
 */
import type { Reply, ReplyWaitRequest } from '../grevy/reply.js';
import type { MessageArrival, MessageHistory, PastElement } from './message-history.js';
import { receiverOf } from './message-receiver.js';
import { type ReplyVariable, replyVariablesOf } from './reply-variables.js';
import { TriggeredWork } from './triggered-work.js';

export interface FoundReply<Incident = unknown> extends Pick<
  Reply,
  'triggeredElementId' | 'elementId' | 'reason'
> {
  /** `TIMEOUT` means that the work goes on. */
  readonly status: Exclude<Reply['status'], 'NOT_CORRELATED'>;
  readonly incidents: readonly Incident[];
  readonly variables: readonly ReplyVariable[];
}

export function replyTo<Incident>(
  history: MessageHistory<Incident>,
  arrival: MessageArrival,
  request: Pick<ReplyWaitRequest, 'elementIds' | 'fetchVariables' | 'messageVariables'>,
): FoundReply<Incident> {
  const empty = {
    triggeredElementId: arrival.elementId,
    elementId: null,
    reason: null,
    incidents: [],
    variables: [],
  };
  const receiver = receiverOf(history, arrival);
  if (receiver === 'contested') return { ...empty, status: 'AMBIGUOUS', reason: sharedPathReason(arrival) };
  if (receiver === undefined) return { ...empty, ...untilReceived(history, arrival) };

  const work = new TriggeredWork(history, arrival, receiver);
  const passed = [...work.members.values(), ...work.stops]
    .filter((each) => each.since > arrival.position || each === receiver)
    .sort((one, other) => one.since - other.since);
  const reached = passed.find(({ elementId }) => request.elementIds.includes(elementId));
  const found = { ...empty, elementId: (reached ?? passed.at(-1))?.elementId ?? null };
  const until = reached === undefined ? work.until : Math.max(reached.since, arrival.position);
  if (until === Infinity) return { ...found, ...whileBlocked(history, (key) => work.members.has(key)) };
  const shared = work.sharedElementBefore(until);
  if (shared !== undefined) return { ...found, status: 'AMBIGUOUS', reason: sharedPathReason(shared) };
  if (reached === undefined && work.isTerminated) return { ...found, status: 'TERMINATED' };

  const scope = reached === undefined ? work.resultScope : (reached.scope ?? reached.key);
  const variables = replyVariablesOf(
    history,
    { members: work.members, scope, since: arrival.position, until },
    request,
  );
  if ('reason' in variables) return { ...found, status: 'AMBIGUOUS', ...variables };
  return { ...found, status: reached === undefined ? 'COMPLETED' : 'ELEMENT', variables };
}

type Progress<Incident> = Pick<FoundReply<Incident>, 'status' | 'incidents'>;

/** The status of a message whose receiver is not active yet, for example because it first interrupts other elements. */
function untilReceived<Incident>(
  history: MessageHistory<Incident>,
  arrival: MessageArrival,
): Progress<Incident> {
  const subscriber = history.element(arrival.subscriber);
  const isStart = history.nodeOf(arrival)?.type === 'startEvent';
  const scope = (isStart ? subscriber : history.element(subscriber?.scope)) ?? history.process;
  if (scope.until < Infinity) return { status: 'TERMINATED', incidents: [] };
  return whileBlocked(history, (key) => key === arrival.subscriber);
}

function whileBlocked<Incident>(
  history: MessageHistory<Incident>,
  isOwn: (elementKey: number) => boolean,
): Progress<Incident> {
  const incidents = history
    .incidents()
    .flatMap(({ elementKey, incident }) => (isOwn(elementKey) ? [incident] : []));
  return { status: incidents.length > 0 ? 'INCIDENT' : 'TIMEOUT', incidents };
}

function sharedPathReason({ elementId }: Pick<PastElement, 'elementId'>): string {
  return (
    `Another token has passed '${elementId}' while this message was handled, and the two cannot be told apart. ` +
    `Handle the message in an event sub-process, which gives each message a scope of its own.`
  );
}
