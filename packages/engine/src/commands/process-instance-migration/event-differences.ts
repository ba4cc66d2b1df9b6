/** What a subscription waits for, compared with the event of the target process that it is mapped to (spec 30 §8.6). */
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

/** @param context the element instance as it is going to be */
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
    // A name that an expression gives is compared as that expression, whatever its variables are by now.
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
  // An element has one subscription for each message name, and the old one lasts until its partition has confirmed its end.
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

/** Of the message or the signal. */
function nameOf(element: CatchEvent) {
  const definition = 'event' in element ? element.event : element;
  if ('message' in definition) return definition.message.name;
  return definition.type === 'SIGNAL' ? definition.name : undefined;
}
