/** Opens and closes the subscriptions of an element to message, timer, signal and conditional events (spec 11 §11.3). */
import type { CatchEvent, ExecutableProcess, FlowNode } from '@grevy/bpmn';
import type { ElementContext } from '../../elements/element.js';
import { InvariantError, isFailure, type Failure } from '../../failure.js';
import {
  closeConditionalSubscriptions,
  openConditionalSubscriptions,
  type AwaitedCondition,
} from './conditional-subscriptions.js';
import {
  closeMessageSubscriptions,
  evaluateAwaitedMessage,
  openMessageSubscriptions,
  type AwaitedMessage,
} from '../messages/message-subscriptions.js';
import {
  closeSignalSubscriptions,
  evaluateAwaitedSignal,
  openSignalSubscription,
  type AwaitedSignal,
} from './signal-subscriptions.js';
import { cancelTimers, createTimer, evaluateAwaitedTimer, type AwaitedTimer } from './timers.js';

export type Awaited = AwaitedMessage | AwaitedTimer | AwaitedSignal | AwaitedCondition;

/** Opens the subscriptions for the element's catch events. All expressions are evaluated before any record is written. */
export function subscribeToEvents(context: ElementContext): Failure | undefined {
  const events = catchEventsOf(context.element);
  if (events.length === 0) return undefined;
  const awaited: Awaited[] = [];
  for (const event of events) {
    if (context.restored?.endedEventIds.includes(event.id) === true) continue;
    const evaluated = restoredMessage(context, event) ?? evaluateAwaited(context, event);
    if (isFailure(evaluated)) return evaluated;
    awaited.push(evaluated);
  }
  openSubscriptions(context, awaited);
  return undefined;
}

function restoredMessage({ restored }: ElementContext, event: CatchEvent): AwaitedMessage | undefined {
  const kept = restored?.subscriptions.find(({ elementId }) => elementId === event.id);
  return (
    kept && { kind: 'message', event, messageName: kept.messageName, correlationKey: kept.correlationKey }
  );
}

export function openSubscriptions(context: ElementContext, awaited: readonly Awaited[]): void {
  const messages = awaited.filter((event) => event.kind === 'message');
  if (messages.length > 0) openMessageSubscriptions(context, messages);
  for (const event of awaited) if (event.kind === 'timer') createTimer(context, event);
  for (const event of awaited) if (event.kind === 'signal') openSignalSubscription(context, event);
  const conditions = awaited.filter((event) => event.kind === 'condition');
  if (conditions.length > 0) openConditionalSubscriptions(context, conditions);
}

/** Closes every subscription that the element instance still has. */
export function unsubscribeFromEvents(context: ElementContext): void {
  const { processing, element, value } = context;
  if (catchEventsOf(element).length > 0 || processing.state.hasLostDefinition(value))
    unsubscribe(context, () => true);
}

/** Closes the subscriptions of the scope that belong to start events of its event sub-processes. */
export function unsubscribeFromEventSubProcesses(scope: ElementContext): void {
  const { element } = scope;
  if (!('eventSubProcesses' in element)) return;
  const startEventIds = new Set(element.eventSubProcesses.map(({ startEvent }) => startEvent.id));
  unsubscribe(scope, (eventId) => startEventIds.has(eventId));
}

function unsubscribe(context: ElementContext, isOf: (eventId: string) => boolean): void {
  cancelTimers(context, isOf);
  closeMessageSubscriptions(context, isOf);
  closeSignalSubscriptions(context, isOf);
  closeConditionalSubscriptions(context.processing, context.key, isOf);
}

/** Returns the element's catch events, in the order in which their subscriptions are opened (spec 11 §11.3.1). */
export function catchEventsOf(element: ExecutableProcess | FlowNode): readonly CatchEvent[] {
  return 'catchEvents' in element ? element.catchEvents : [];
}

export function evaluateAwaited(context: ElementContext, event: CatchEvent): Awaited | Failure {
  if (event.elementType === 'RECEIVE_TASK') return evaluateAwaitedMessage(context, event, event.message);
  switch (event.event.type) {
    case 'MESSAGE':
      return evaluateAwaitedMessage(context, event, event.event.message);
    case 'TIMER':
      return evaluateAwaitedTimer(context, event, event.event.timer);
    case 'SIGNAL':
      return evaluateAwaitedSignal(context, event, event.event);
    case 'CONDITIONAL':
      return { kind: 'condition', event, definition: event.event };
    default:
      throw new InvariantError(`Expected '${event.id}' to catch a message, a timer, a signal or a condition`);
  }
}
