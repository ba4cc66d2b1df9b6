/** CONDITIONAL_SUBSCRIPTION TRIGGER and TRIGGER_BATCH: conditions have been found true (spec 30 §3.2, ADR 129). */
import { EMPTY_DOCUMENT, keyToText, type Key } from '@grevy/protocol';
import { areConditionsSuspended } from '../../behaviours/events/conditions.js';
import {
  canTriggerElement,
  catchEventById,
  triggerCatchEvent,
} from '../../behaviours/events/event-triggers.js';
import { raiseIncident } from '../../behaviours/incidents/incidents.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import { Failure } from '../../failure.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { DEFAULT_MAX_QUEUED_TRIGGERS } from '../../limits.js';
import type { ConditionalSubscription } from '../../state/conditional-subscriptions.js';
import { isActive } from '../../state/element-instance.js';
import type { CommandHandler } from '../handler.js';

export const triggerCondition: CommandHandler<'CONDITIONAL_SUBSCRIPTION'> = {
  process(processing, { key, value }) {
    const rejection = trigger(processing, key, value.expectedTriggerCount);
    if (rejection !== undefined) processing.reject(rejection.type, rejection.reason);
  },
};

/** Handles TRIGGER_BATCH. The command is rejected only if none of its subscriptions can be triggered. */
export const triggerConditions: CommandHandler<'CONDITIONAL_SUBSCRIPTION'> = {
  process(processing, { value }) {
    const rejections = value.subscriptionKeys.map((key, index) =>
      trigger(processing, key, value.expectedTriggerCount + index),
    );
    const [first] = rejections;
    if (first !== undefined && !rejections.includes(undefined)) processing.reject(first.type, first.reason);
  },

  /**
   * Splits a command that overflows the batch, because of long conditions or a small batch limit, and retries each half
   * separately.
   */
  onError(processing, { key, value }, error) {
    const { subscriptionKeys: keys, expectedTriggerCount } = value;
    if (!(error instanceof BatchSizeExceededError) || keys.length < 2) return false;
    const half = keys.length >> 1;
    for (const part of [
      { subscriptionKeys: keys.slice(0, half) },
      { subscriptionKeys: keys.slice(half), expectedTriggerCount: expectedTriggerCount + half },
    ]) {
      processing.followUpInNextBatch('CONDITIONAL_SUBSCRIPTION', 'TRIGGER_BATCH', key, { ...value, ...part });
    }
    return true;
  },
};

function trigger(processing: Processing, key: Key, expectedTriggerCount: number): Rejection | undefined {
  const { state } = processing;
  const expected = `Expected to trigger conditional subscription with key '${keyToText(key)}', but`;
  const subscription = state.conditionalSubscriptions.table.get(key);
  if (subscription === undefined)
    return new Rejection('NOT_FOUND', `${expected} no such subscription was found`);
  const { value } = subscription;
  const instance = state.elementInstances.get(value.scopeKey);
  if (instance === undefined || !canTriggerElement(processing, instance, value.catchEventId)) {
    return new Rejection('INVALID_STATE', `${expected} its element is not active anymore`);
  }
  if (suspendsConditions(processing, subscription, expectedTriggerCount)) {
    return new Rejection('INVALID_STATE', `${expected} an incident has suspended the conditional events`);
  }
  processing.event('CONDITIONAL_SUBSCRIPTION', 'TRIGGERED', key, value);
  const scope = contextOf(processing, ELEMENTS, instance.key, instance.value);
  triggerCatchEvent(scope, catchEventById(scope, value.catchEventId), EMPTY_DOCUMENT);
  return undefined;
}

/**
 * Returns whether the instance's conditional events are suspended. If too many triggers have queued up, it first suspends them
 * with an incident. The queue length is measured by counting the instance's triggers that were processed while this command
 * waited in the log.
 */
function suspendsConditions(
  processing: Processing,
  { value }: ConditionalSubscription,
  expectedTriggerCount: number,
): boolean {
  if (areConditionsSuspended(processing.state, value.processInstanceKey)) return true;
  const instance = processing.state.instanceOf(value.processInstanceKey);
  const limit = processing.environment.limits.maxQueuedTriggers ?? DEFAULT_MAX_QUEUED_TRIGGERS;
  if (instance.conditionalTriggers - expectedTriggerCount <= limit) return false;
  // No incident is raised on a process instance that is already terminating, because nothing would ever close that incident.
  if (!isActive(instance)) return true;
  const message =
    `Expected at most ${limit} triggers of conditional events to be queued, but there were more before that of ` +
    `'${value.catchEventId}'. Its path probably changes the variables of its own condition. ` +
    `No conditional event of this process instance is triggered until this incident is resolved.`;
  raiseIncident(
    contextOf(processing, ELEMENTS, instance.key, instance.value),
    new Failure('CONDITION_ERROR', message),
  );
  return true;
}
