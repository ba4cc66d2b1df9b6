/** Compares what a subscription waits for with the target event that it is mapped to (spec 30 §8.6). */
import type { CatchEvent } from '@grevy/bpmn';
import type { KeptPropertyName } from '@grevy/protocol';
import { evaluateAwaited } from '../../behaviours/events/event-subscriptions.js';
import { evaluateString } from '../../behaviours/variables/expressions.js';
import type { ElementContext } from '../../elements/element.js';
import { isFailure } from '../../failure.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { declaredByElement, one } from './declared-properties.js';
import { compare, isOfSubscription, type Difference } from './differences.js';
import { restartOf } from './migration.js';
import type { Subscription } from './subscriptions.js';

/** A catch event in both processes. Both have the same event type. */
export interface MappedEvent {
  readonly source: CatchEvent;
  readonly target: CatchEvent;
}

/**
 * Returns the differences between a subscription and its target event.
 * @param context the element instance as it will be after the migration
 */
export function eventDifferences(
  instance: ElementInstance,
  context: ElementContext,
  subscription: Subscription,
  { source, target }: MappedEvent,
): readonly Difference[] {
  const { key: ownerKey, kind, name, condition } = subscription;
  const nameProperty = kind === 'message' ? 'MESSAGE_NAME' : 'SIGNAL_NAME';
  const differences = compare(instance, {
    ownerKey,
    elementId: target.id,
    source: declaredByElement(source),
    target: declaredByElement(target),
    // If the old model had a fixed message or signal name, the name that is stored in the subscription is compared with the
    // target model. If the name was computed, the expressions of the two models are compared instead.
    stored: {
      ...(name !== undefined &&
        nameOf(source)?.kind === 'static' && { [nameProperty]: one(nameProperty, name) }),
      ...(condition !== undefined && { CONDITION: one('CONDITION', condition) }),
    },
    remedyOf: ({ property }) =>
      isOfSubscription(property) && !givesSameValue(context, subscription, target, property)
        ? 'RESUBSCRIBE'
        : undefined,
  });
  if (differences.some(({ property }) => property !== 'CORRELATION_KEY')) return differences;
  // If only the correlation key differs, the remedy is to restart the element, because it cannot resubscribe. The old
  // subscription remains until the message's partition confirms that it is closed. The new one would have the same message name,
  // and an element cannot have two subscriptions with one name.
  return differences.map((each) => ({
    ...each,
    remedy: restartOf(context),
    remedyElementId: context.element.id,
  }));
}

function givesSameValue(
  context: ElementContext,
  subscription: Subscription,
  event: CatchEvent,
  property: KeptPropertyName,
): boolean {
  if (property === 'CORRELATION_KEY') {
    const awaited = evaluateAwaited(context, event);
    return (
      !isFailure(awaited) &&
      awaited.kind === 'message' &&
      awaited.correlationKey === subscription.correlationKey
    );
  }
  const name = nameOf(event);
  return name !== undefined && evaluateString(context.processing, name, context.key) === subscription.name;
}

/** Returns the name of the event's message or signal. */
function nameOf(element: CatchEvent) {
  const definition = 'event' in element ? element.event : element;
  if ('message' in definition) return definition.message.name;
  return definition.type === 'SIGNAL' ? definition.name : undefined;
}
