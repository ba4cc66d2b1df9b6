/** Finds the element instance that a message has triggered. The log names only the element, and the instance that has subscribed. */
import type { MessageArrival, MessageHistory, PastElement } from './message-history.js';

/** Returns the ID of the element at which a message's work begins. For a start event, that is the scope which it starts. */
export function receiverIdOf(history: MessageHistory, arrival: MessageArrival): string {
  const node = history.nodeOf(arrival);
  return node?.type === 'startEvent' ? node.scopeId : arrival.elementId;
}

/**
 * Returns the process instance, event sub-process, event or receive task with which the work of a message begins.
 * @returns undefined until the receiver is activated, and 'contested' if it may belong to another message
 */
export function receiverOf(
  history: MessageHistory,
  arrival: MessageArrival,
): PastElement | 'contested' | undefined {
  if (arrival.subscriber === undefined) return history.process;
  const subscriber = history.element(arrival.subscriber);
  if (subscriber === undefined || subscriber.elementId === arrival.elementId) return subscriber;
  const receiverId = receiverIdOf(history, arrival);
  const rivals = history.arrivals.filter((each) => receiverIdOf(history, each) === receiverId);
  const instancesIn = (scope: number | undefined) =>
    history.childrenOf(scope).filter(({ elementId }) => elementId === receiverId);
  if (receiverId !== arrival.elementId) {
    const queue = rivals.filter((each) => each.subscriber === subscriber.key);
    return eventSubProcessOf(arrival, queue, instancesIn(subscriber.key));
  }
  // A boundary event, or an event behind a gateway, becomes a sibling of its subscriber, which may have to end first.
  const event = instancesIn(subscriber.scope).find(({ since }) => since > arrival.position);
  const isContested = rivals.some(
    (each) =>
      each.position > arrival.position &&
      each.position < (event?.since ?? 0) &&
      history.element(each.subscriber)?.scope === subscriber.scope,
  );
  return isContested ? 'contested' : event;
}

/**
 * Pairs a scope's messages with its event sub-processes as the engine does: each new sub-process takes the oldest message that
 * waits. One that a modification has activated finds none.
 */
function eventSubProcessOf(
  arrival: MessageArrival,
  queue: readonly MessageArrival[],
  subProcesses: readonly PastElement[],
): PastElement | undefined {
  let taken = 0;
  for (const subProcess of subProcesses) {
    const oldest = queue[taken];
    if (oldest === undefined || oldest.position > subProcess.since) continue;
    if (oldest === arrival) return subProcess;
    taken += 1;
  }
  return undefined;
}
