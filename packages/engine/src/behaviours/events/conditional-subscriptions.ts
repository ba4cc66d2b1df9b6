/** Opens and closes the subscriptions of conditional events (spec 30 §3.2, §3.3). */
import type { CatchEvent, ConditionalEventDefinition } from '@grevy/bpmn';
import { VALUE_TYPES, type Key, type ValueOf } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import type { Processing } from '../../kernel/processing.js';
import { evaluateConditions } from './conditions.js';

type SubscriptionValue = ValueOf<'CONDITIONAL_SUBSCRIPTION'>;

export interface AwaitedCondition {
  readonly kind: 'condition';
  readonly event: CatchEvent;
  readonly definition: ConditionalEventDefinition;
}

/** Opens the subscriptions of one element instance, then triggers those whose conditions are true already. */
export function openConditionalSubscriptions(
  context: ElementContext,
  awaited: readonly AwaitedCondition[],
): void {
  const { processing } = context;
  const opened = awaited.map((condition) => {
    const value = conditionalSubscriptionOf(context, condition);
    const key = processing.newEvent('CONDITIONAL_SUBSCRIPTION', 'CREATED', value);
    return processing.state.conditionalSubscriptions.table.getOrThrow(key);
  });
  if (context.restored?.hasEvaluatedConditions !== true)
    evaluateConditions(processing, context.value.processInstanceKey, opened);
}

/** The record value with which an element instance waits for one of its conditional events. */
export function conditionalSubscriptionOf(
  { key, value }: ElementContext,
  awaited: AwaitedCondition,
): SubscriptionValue {
  const { processInstanceKey } = value;
  return {
    ...conditionalStartSubscriptionOf(value, awaited),
    scopeKey: key,
    elementInstanceKey: key,
    processInstanceKey,
  };
}

/** The record value with which a process definition waits for one of its conditional start events. */
export function conditionalStartSubscriptionOf(
  owner: Pick<SubscriptionValue, 'processDefinitionKey' | 'bpmnProcessId' | 'tenantId'>,
  { event, definition }: Omit<AwaitedCondition, 'kind'>,
): SubscriptionValue {
  const { condition, variableEvents } = definition;
  return VALUE_TYPES.CONDITIONAL_SUBSCRIPTION.value.create({
    processDefinitionKey: owner.processDefinitionKey,
    bpmnProcessId: owner.bpmnProcessId,
    catchEventId: event.id,
    interrupting: !('interrupting' in event) || event.interrupting,
    condition: `=${condition.text}`,
    variableNames: [...new Set(condition.compiled.freeNames)],
    variableEvents,
    tenantId: owner.tenantId,
  });
}

/**
 * Closes the subscriber's subscriptions whose events match `isOf`.
 * @param subscriberKey an element instance or a process definition
 */
export function closeConditionalSubscriptions(
  processing: Processing,
  subscriberKey: Key,
  isOf: (eventId: string) => boolean,
): void {
  for (const { key, value } of processing.state.conditionalSubscriptions.ofSubscriber(subscriberKey)) {
    if (isOf(value.catchEventId)) processing.event('CONDITIONAL_SUBSCRIPTION', 'DELETED', key, value);
  }
}
