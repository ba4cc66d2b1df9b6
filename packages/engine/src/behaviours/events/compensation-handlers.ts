/** A compensation throw event starts the handlers of completed activities, and waits for them (spec 30 §1.2). */
import type { Compensation } from '@grevy/bpmn';
import { NO_KEY, type Key } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { flowScopeOf, valueFor } from '../../elements/transitions.js';
import { invariant } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { BATCH_RESERVE_BYTES, MAX_CHILDREN_PER_BATCH_COMMAND } from '../../limits.js';
import type { CompensationSubscription } from '../../state/compensation-subscriptions.js';
import type { ElementInstance } from '../../state/element-instance.js';
import type { EngineState } from '../../state/engine-state.js';

const INNER_INSTANCE = 'AD_HOC_SUB_PROCESS_INNER_INSTANCE';

/**
 * Starts the compensation handlers of the activities that a throw event compensates. If the record batch fills up, a follow-up
 * command starts the remaining handlers. One of them is already assigned to the throw event, so that the event does not complete
 * in the meantime.
 * @param beforeKey set by the follow-up command. Subscriptions with a higher key are skipped, because their activities completed
 * after the throw.
 */
export function startHandlers(thrower: ElementContext, beforeKey: Key = NO_KEY): void {
  const { processing } = thrower;
  let started = 0;
  for (const open of visibleSubscriptions(thrower)) {
    if (beforeKey !== NO_KEY && open.key > beforeKey) continue;
    const taken = take(thrower, open);
    const handlerKey = taken.value.compensationHandlerInstanceKey;
    if (handlerKey === NO_KEY) {
      processing.event('COMPENSATION_SUBSCRIPTION', 'COMPLETED', taken.key, taken.value);
    } else if (
      started < MAX_CHILDREN_PER_BATCH_COMMAND &&
      processing.batch.hasCapacityFor(BATCH_RESERVE_BYTES)
    ) {
      activateHandler(thrower, taken);
      started += 1;
    } else {
      const commandKey = beforeKey === NO_KEY ? handlerKey : beforeKey;
      processing.followUpInNextBatch('COMPENSATION_SUBSCRIPTION', 'CONTINUE', commandKey, taken.value);
      return;
    }
  }
}

/** Passes a token through the compensation boundary event, and activates the handler in the flow scope of the throw event. */
export function activateHandler(thrower: ElementContext, subscription: CompensationSubscription): void {
  const { processing, value } = thrower;
  const { boundaryEvent, handler } = compensationOf(thrower, subscription);
  const passed = valueFor(value, boundaryEvent, value.flowScopeKey);
  const passedKey = processing.newKey();
  for (const intent of [
    'ELEMENT_ACTIVATING',
    'ELEMENT_ACTIVATED',
    'ELEMENT_COMPLETING',
    'ELEMENT_COMPLETED',
  ] as const) {
    processing.event('PROCESS_INSTANCE', intent, passedKey, passed);
  }
  const handlerKey = subscription.value.compensationHandlerInstanceKey;
  processing.followUp(
    'PROCESS_INSTANCE',
    'ACTIVATE_ELEMENT',
    handlerKey,
    valueFor(value, handler, value.flowScopeKey),
  );
}

/**
 * Ends the subscription of a handler that has completed or was terminated by a modification. After the last handler, the throw
 * event completes.
 */
export function releaseThrowEvent(
  processing: Processing,
  { key, value }: CompensationSubscription,
  intent: 'COMPLETED' | 'DELETED',
): void {
  const { compensationSubscriptions, elementInstances } = processing.state;
  processing.event('COMPENSATION_SUBSCRIPTION', intent, key, value);
  const thrower = elementInstances.get(value.throwEventInstanceKey);
  if (thrower?.state !== 'ELEMENT_ACTIVATED' || compensationSubscriptions.isWaiting(thrower.key)) return;
  processing.followUp('PROCESS_INSTANCE', 'COMPLETE_ELEMENT', thrower.key, thrower.value);
}

/**
 * Yields the open subscriptions in the flow scope of the throw event. A throw event directly inside an event sub-process also
 * sees the subscriptions of the enclosing scope.
 */
function* visibleSubscriptions(thrower: ElementContext): Generator<CompensationSubscription> {
  const { element, processing } = thrower;
  invariant(
    'event' in element && element.event.type === 'COMPENSATION',
    `Expected '${element.id}' to throw a compensation`,
  );
  const activityId = 'activityId' in element.event ? element.event.activityId : undefined;
  const { state } = processing;
  const scope = flowScopeOf(thrower);
  const type = scope.value.bpmnElementType;
  if (type !== INNER_INSTANCE) yield* openInDrawnScope(state, scope, activityId);
  if (type === INNER_INSTANCE || type === 'EVENT_SUB_PROCESS') {
    yield* openInDrawnScope(state, state.instanceOf(scope.value.flowScopeKey), activityId);
  }
}

/**
 * Yields the open compensation subscriptions of a scope. For an ad-hoc sub-process, it includes those of its inner instances,
 * because the sub-process's activities run inside them.
 */
function* openInDrawnScope(
  state: EngineState,
  { key, value }: ElementInstance,
  activityId: string | undefined,
): Generator<CompensationSubscription> {
  const subscriptions = state.compensationSubscriptions;
  yield* subscriptions.openIn(key, activityId);
  if (value.bpmnElementType !== 'AD_HOC_SUB_PROCESS') return;
  if (activityId !== undefined) yield* subscriptions.openInCompletedChildren(key, activityId);
  for (const child of state.childrenOf(key)) {
    if (child.value.bpmnElementType === INNER_INSTANCE) yield* subscriptions.openIn(child.key, activityId);
  }
}

function take(thrower: ElementContext, { key, value }: CompensationSubscription): CompensationSubscription {
  const { processing } = thrower;
  const taken = {
    ...value,
    compensationHandlerInstanceKey: value.compensationHandlerId === '' ? NO_KEY : processing.newKey(),
    throwEventId: thrower.value.elementId,
    throwEventInstanceKey: thrower.key,
  };
  processing.event('COMPENSATION_SUBSCRIPTION', 'TRIGGERED', key, taken);
  return { key, value: taken };
}

function compensationOf({ process }: ElementContext, { value }: CompensationSubscription): Compensation {
  const activity = process.elementsById.get(value.compensableActivityId);
  const compensations = activity !== undefined && 'compensations' in activity ? activity.compensations : [];
  const compensation = compensations.find(({ handler }) => handler.id === value.compensationHandlerId);
  invariant(
    compensation !== undefined,
    `Expected '${value.compensableActivityId}' to have the compensation handler '${value.compensationHandlerId}'`,
  );
  return compensation;
}
