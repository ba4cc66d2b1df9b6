/** `zeebe:publishMessage`: an element publishes a message by itself, on the partition of its correlation key (ADR 106). */
import { firstOccurrence, timerOf, type Expression, type MessagePublication } from '@grevy/bpmn';
import { isNumber, toDouble } from '@grevy/feel';
import { NO_KEY, subscriptionPartition, VALUE_TYPES, type ValueOf } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { Failure, isFailure } from '../../failure.js';
import { fitsIntoBatch } from '../../kernel/batch.js';
import { DEFAULT_AUTHORIZED_TENANTS } from '../../kernel/processing.js';
import { MAX_PUBLISHED_MESSAGE_SHARE, MAX_TIME_TO_LIVE_MS } from '../../limits.js';
import { localDocument } from '../../state/variable-scopes.js';
import { evaluateString, evaluateTo } from '../variables/expressions.js';
import { evaluateIdentifier } from './message-subscriptions.js';
import { waitsForDelivery } from './waiting-senders.js';

export type Message = ValueOf<'MESSAGE'>;

/**
 * The default time to live of a published message. With 0, a message would be lost if its receiver subscribed slightly too late.
 */
const DEFAULT_TIME_TO_LIVE_MS = 60 * 60 * 1000;

/** Evaluates the message to publish. It carries the element's local variables, which are the results of its input mappings. */
export function evaluateMessage(context: ElementContext, publication: MessagePublication): Message | Failure {
  const { processing, key, value } = context;
  const name = evaluateString(processing, publication.name, key);
  if (isFailure(name)) return name;
  const correlationKey = identifierOf(context, publication.correlationKey, 'correlation key');
  if (isFailure(correlationKey)) return correlationKey;
  const messageId = identifierOf(context, publication.messageId, 'message id');
  if (isFailure(messageId)) return messageId;
  const timeToLive = timeToLiveOf(context, publication.timeToLive);
  if (isFailure(timeToLive)) return timeToLive;
  const message = VALUE_TYPES.MESSAGE.value.create({
    name,
    correlationKey,
    messageId,
    timeToLive,
    variables: localDocument(processing.state, key),
    tenantId: value.tenantId,
  });
  return sizeFailure(context, message) ?? message;
}

function identifierOf(
  { processing, key }: ElementContext,
  expression: Expression | undefined,
  what: 'correlation key' | 'message id',
): string | Failure {
  return expression === undefined ? '' : evaluateIdentifier(processing, expression, key, what);
}

function timeToLiveOf(
  { processing, key }: ElementContext,
  expression: Expression | undefined,
): number | Failure {
  if (expression === undefined) return DEFAULT_TIME_TO_LIVE_MS;
  const evaluated = evaluateTo(processing, expression, key, ['DURATION', 'PERIOD', 'STRING', 'NUMBER']);
  if (isFailure(evaluated)) return evaluated;
  const { value, text } = evaluated;
  const { now, feelRuntime } = processing;
  let timeToLiveMs: number;
  if (isNumber(value)) {
    timeToLiveMs = Math.trunc(toDouble(value)) + 0;
  } else {
    const timer = timerOf('duration', value, text, feelRuntime.zone);
    if (!timer.ok) return new Failure('EXTRACT_VALUE_ERROR', timer.message, key);
    timeToLiveMs = Math.floor(firstOccurrence(timer.value, now, feelRuntime.zone).dueDateMs - now);
  }
  if (timeToLiveMs >= 0) return Math.min(timeToLiveMs, MAX_TIME_TO_LIVE_MS);
  return new Failure(
    'EXTRACT_VALUE_ERROR',
    `Expected the time to live '${text}' not to be negative, but it was ${timeToLiveMs} ms.`,
    key,
  );
}

function sizeFailure({ processing, element }: ElementContext, message: Message): Failure | undefined {
  const maxBytes = Math.floor(processing.environment.limits.maxBatchBytes * MAX_PUBLISHED_MESSAGE_SHARE);
  if (fitsIntoBatch({ valueType: 'MESSAGE', value: message, rejectionReason: '' }, maxBytes))
    return undefined;
  return new Failure(
    'MESSAGE_SIZE_EXCEEDED',
    `Expected the message of '${element.id}' to have at most ${maxBytes} bytes, but it was larger. ` +
      `Reduce the variables of its input mappings.`,
  );
}

/**
 * Publishes a message on the partition of its correlation key. The outbox delivers it exactly once to another partition (ADR
 * 106).
 */
export function publishMessage(context: ElementContext, message: Message): void {
  const { processing, key, value } = context;
  const { environment, chain, state } = processing;
  chain.publishesMessages = true;
  chain.loops?.starts(
    value.processInstanceKey,
    state.messageStartEventSubscriptions.ofMessage(message.tenantId, message.name),
    state,
  );
  const published = waitsForDelivery(context, message) ? { ...message, senderKey: key } : message;
  const partitionId = subscriptionPartition(message.correlationKey, environment.partitionCount);
  if (partitionId === environment.partitionId) {
    processing.followUp('MESSAGE', 'PUBLISH', NO_KEY, published);
    return;
  }
  processing.afterCommit({
    kind: 'send-command',
    command: {
      partitionId,
      valueType: 'MESSAGE',
      intent: 'PUBLISH',
      key: NO_KEY,
      value: published,
      authorizedTenants: DEFAULT_AUTHORIZED_TENANTS,
    },
  });
}

/** Says how the element goes on after it has published its message. */
export function afterPublication(context: ElementContext, message: Message): 'wait' | 'complete' {
  return waitsForDelivery(context, message) ? 'wait' : 'complete';
}
