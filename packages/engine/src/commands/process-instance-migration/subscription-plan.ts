/**
 * Plans the migration of an element's subscriptions (spec 30 §8.2). Subscriptions of mapped events are kept and the others are
 * closed. Target events that nothing is mapped to get new subscriptions.
 */
import type { CatchEvent } from '@grevy/bpmn';
import {
  catchEventsOf,
  evaluateAwaited,
  openSubscriptions,
  type Awaited,
} from '../../behaviours/events/event-subscriptions.js';
import type { ElementContext } from '../../elements/element.js';
import { isFailure } from '../../failure.js';
import { isActive, type ElementInstance } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';
import type { CatchEventMapping } from './catch-event-mapping.js';
import type { Difference } from './differences.js';
import { eventDifferences } from './event-differences.js';
import { isViolation, type MappedInstance, type Migration, type Violation } from './migration.js';
import { subscriptionsOf, type Subscription } from './subscriptions.js';

export interface SubscriptionPlan {
  readonly opened: readonly Awaited[];
  readonly closed: readonly Subscription[];
  readonly kept: readonly KeptSubscription[];
  /** The differences between each kept subscription and the definition of its catch event in the migration's target process. */
  readonly differences: readonly Difference[];
}

interface KeptSubscription {
  readonly subscription: Subscription;
  readonly event: CatchEvent;
}

/**
 * Decides which subscriptions are kept, closed and opened.
 * @param context the element instance as it will be after the migration
 */
export function planSubscriptions(
  migration: Migration,
  mapped: MappedInstance,
  context: ElementContext,
  catchEvents: CatchEventMapping,
): SubscriptionPlan | Violation {
  const { state } = migration.processing;
  const { instance } = mapped;
  const { elementId } = instance.value;
  const mapping = new Map(catchEvents);
  const kept: KeptSubscription[] = [];
  const closed: Subscription[] = [];
  const differences: Difference[] = [];
  for (const subscription of subscriptionsOf(context)) {
    const event = mapping.get(subscription.eventId);
    const changes =
      event === undefined ? undefined : changesIfKept(migration, mapped, context, subscription, event);
    if (isViolation(changes)) return changes;
    if (event === undefined || changes === undefined) {
      closed.push(subscription);
      mapping.delete(subscription.eventId);
    } else {
      kept.push({ subscription, event });
      differences.push(...changes);
    }
  }

  const opened: Awaited[] = [];
  let failure: Violation | undefined;
  for (const event of eventsToOpen(migration, instance, context, mapping)) {
    const awaited = evaluateAwaited(context, event);
    if (isFailure(awaited)) {
      failure ??=
        `active element with id '${elementId}' is mapped to element with id '${context.element.id}' ` +
        `that must be subscribed to a ${event.eventType.toLowerCase()} catch event. ${awaited.message}`;
      continue;
    }
    const conflict = nameConflict(state, instance, awaited, mapping);
    if (conflict !== undefined) return conflict;
    opened.push(awaited);
  }

  const pending = kept.find(({ subscription }) => state.pendingDistributions.has(subscription.key));
  if (pending === undefined) return failure ?? { opened, closed, kept, differences };
  return (
    `active element with id '${elementId}' has a pending message subscription migration distribution ` +
    `for event with id '${pending.subscription.eventId}'.`
  );
}

/**
 * Closes, opens and moves the element's subscriptions. Message subscriptions are closed after the new ones are opened (spec 11
 * §11.21.2), and the other kinds before.
 */
export function migrateSubscriptions(
  context: ElementContext,
  { opened, closed, kept }: SubscriptionPlan,
): void {
  for (const subscription of closed) if (subscription.kind !== 'message') subscription.close();
  openSubscriptions(context, opened);
  for (const subscription of closed) if (subscription.kind === 'message') subscription.close();
  for (const { subscription, event } of kept) subscription.keepFor(event);
}

/**
 * Decides whether a migration keeps a subscription. If so, it returns how the subscription differs from its catch event in the
 * target process. It returns undefined if the subscription is replaced at the client's request (spec 30 §8.6).
 */
function changesIfKept(
  migration: Migration,
  { instance, source }: MappedInstance,
  context: ElementContext,
  subscription: Subscription,
  target: CatchEvent,
): readonly Difference[] | Violation | undefined {
  const event = catchEventsOf(source).find(({ id }) => id === subscription.eventId);
  // Keep the subscription unchanged in two cases. Its event type may differ from the target's, which a stored instance can have
  // after a migration. Or the element may no longer wait for events, so that it would open no new subscription.
  if (event?.eventType !== target.eventType || !waitsForEvents(migration, instance)) return [];
  const changes = eventDifferences(instance, context, subscription, { source: event, target });
  if (!migration.resubscribedIds.has(target.id)) return changes;
  // A timer that the client asks to resubscribe is replaced even if no difference was found. A stored instance may have an
  // outdated timer from a migration that has not recorded the difference.
  if (subscription.kind === 'timer') return undefined;
  if (changes.length === 0) return changes;
  if (changes.some(({ remedy }) => remedy === 'RESUBSCRIBE')) return undefined;
  return (
    `the catch event with id '${target.id}' cannot be resubscribed, because only its correlation key has changed, and an ` +
    `element has one subscription for each message name. Please migrate without resubscribing it, and then start the ` +
    `element again by moving its token to itself.`
  );
}

/**
 * Returns the unmapped events to subscribe to. A mapped event without a subscription, such as a fired timer, gets no new
 * subscription.
 */
function eventsToOpen(
  migration: Migration,
  instance: ElementInstance,
  { element }: ElementContext,
  mapping: CatchEventMapping,
): readonly CatchEvent[] {
  const mappedIds = new Set([...mapping.values()].map(({ id }) => id));
  const events = catchEventsOf(element).filter(({ id }) => !mappedIds.has(id));
  if (events.length === 0 || !waitsForEvents(migration, instance)) return [];
  const isInterrupted = instance.interruptingElementId !== '' || instance.eventScope.interrupted;
  return isInterrupted ? events.filter(({ elementType }) => elementType !== 'START_EVENT') : events;
}

/**
 * Whether the element has already subscribed to its events. Most elements subscribe at the end of their activation, but a process
 * or sub-process does so when its start event completes.
 */
export function waitsForEvents({ processing }: Migration, instance: ElementInstance): boolean {
  if (!isActive(instance)) return false;
  const [firstChild] = processing.state.childrenOf(instance.key);
  return firstChild?.value.bpmnElementType !== 'START_EVENT';
}

/**
 * Returns a violation if the element already has a subscription with this name, because it can have only one per name. A message
 * subscription that is being closed still counts until the message's partition confirms that.
 */
function nameConflict(
  state: EngineState,
  { key, value: { elementId } }: ElementInstance,
  awaited: Awaited,
  mapping: CatchEventMapping,
): Violation | undefined {
  if (
    awaited.kind === 'message' &&
    state.processMessageSubscriptions.find(key, awaited.messageName) !== undefined
  ) {
    return (
      `active element with id '${elementId}' attempts to subscribe to a message it is already subscribed to ` +
      `with name '${awaited.messageName}'. Migrating active elements that subscribe to a message they are already ` +
      `subscribed to is not possible yet. Please provide a mapping instruction to message catch event with id ` +
      `'${awaited.event.id}' to migrate the respective message subscription.`
    );
  }
  if (awaited.kind !== 'signal') return undefined;
  const holderId = state.signalSubscriptions.find(key, awaited.signalName)?.value.catchEventId;
  if (holderId === undefined || !mapping.has(holderId)) return undefined;
  return (
    `active element with id '${elementId}' attempts to subscribe to the signal '${awaited.signalName}' for the catch ` +
    `event with id '${awaited.event.id}', and keeps its subscription to that signal for the catch event with id ` +
    `'${holderId}'. Please map '${holderId}' to '${awaited.event.id}', or to nothing.`
  );
}
