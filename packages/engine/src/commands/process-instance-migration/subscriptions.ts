/** The open subscriptions of an element instance, of all kinds, with what a migration can do to each (spec 30 §8.2). */
import type { CatchEvent } from '@grevy/bpmn';
import type { Key } from '@grevy/protocol';
import type { Awaited } from '../../behaviours/events/event-subscriptions.js';
import {
  closeMessageSubscription,
  migrateMessageSubscription,
} from '../../behaviours/messages/message-subscriptions.js';
import { cancelTimer } from '../../behaviours/events/timers.js';
import type { ElementContext } from '../../elements/element.js';
import { conditionText } from './declared-properties.js';

export interface Subscription {
  readonly kind: Awaited['kind'];
  readonly key: Key;
  /** The id of the catch event in the source process. */
  readonly eventId: string;
  /**
   * The message or signal name that the subscription stores. A timer stores only its due date, so it has no `name`,
   * `correlationKey` or `condition`.
   */
  readonly name?: string;
  readonly correlationKey?: string;
  readonly condition?: string;
  close(): void;
  /** Moves the subscription to a target event. It keeps its due date, repetitions, name, correlation key and condition. */
  keepFor(event: CatchEvent): void;
}

/**
 * Returns the open subscriptions of an element instance.
 * @param context the element instance as it will be after the migration
 */
export function subscriptionsOf(context: ElementContext): readonly Subscription[] {
  return [
    ...messageSubscriptionsOf(context),
    ...timersOf(context),
    ...signalSubscriptionsOf(context),
    ...conditionalSubscriptionsOf(context),
  ];
}

function messageSubscriptionsOf(context: ElementContext): readonly Subscription[] {
  const { processing, key } = context;
  return [...processing.state.processMessageSubscriptions.ofElement(key)]
    .filter(({ state }) => state !== 'CLOSING')
    .map((subscription) => ({
      kind: 'message',
      key: subscription.key,
      eventId: subscription.value.elementId,
      name: subscription.value.messageName,
      correlationKey: subscription.value.correlationKey,
      close: () => closeMessageSubscription(processing, subscription),
      keepFor: (event) => migrateMessageSubscription(context, subscription, event),
    }));
}

function timersOf({
  processing,
  key,
  value: { processDefinitionKey },
}: ElementContext): readonly Subscription[] {
  return [...processing.state.timers.ofOwner(key)].map((timer) => ({
    kind: 'timer',
    key: timer.key,
    eventId: timer.value.targetElementId,
    close: () => cancelTimer(processing, timer),
    keepFor: ({ id: targetElementId }) =>
      processing.event('TIMER', 'MIGRATED', timer.key, {
        ...timer.value,
        processDefinitionKey,
        targetElementId,
      }),
  }));
}

function signalSubscriptionsOf(context: ElementContext): readonly Subscription[] {
  const { processing } = context;
  const { processDefinitionKey, bpmnProcessId } = context.value;
  return processing.state.signalSubscriptions.ofSubscriber(context.key).map(({ key, value }) => ({
    kind: 'signal',
    key,
    eventId: value.catchEventId,
    name: value.signalName,
    close: () => processing.event('SIGNAL_SUBSCRIPTION', 'DELETED', key, value),
    keepFor: ({ id: catchEventId }) =>
      processing.event('SIGNAL_SUBSCRIPTION', 'MIGRATED', key, {
        ...value,
        processDefinitionKey,
        bpmnProcessId,
        catchEventId,
      }),
  }));
}

function conditionalSubscriptionsOf(context: ElementContext): readonly Subscription[] {
  const { processing } = context;
  const { processDefinitionKey, bpmnProcessId } = context.value;
  return processing.state.conditionalSubscriptions.ofSubscriber(context.key).map(({ key, value }) => ({
    kind: 'condition',
    key,
    eventId: value.catchEventId,
    condition: conditionText(value.condition, value.variableEvents),
    close: () => processing.event('CONDITIONAL_SUBSCRIPTION', 'DELETED', key, value),
    keepFor: (event) =>
      processing.event('CONDITIONAL_SUBSCRIPTION', 'MIGRATED', key, {
        ...value,
        processDefinitionKey,
        bpmnProcessId,
        catchEventId: event.id,
        interrupting: !('interrupting' in event) || event.interrupting,
      }),
  }));
}
