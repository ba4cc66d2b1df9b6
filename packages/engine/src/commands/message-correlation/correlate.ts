/**
 * MESSAGE_CORRELATION CORRELATE: publishes a message without a time to live, and responds with the instance that received it
 * (spec 30 §11). That is an instance that the message starts, or else the first instance that acknowledges the message.
 */
import {
  EMPTY_DOCUMENT,
  NO_INBOUND_EVENT,
  VALUE_TYPES,
  noSubscriptionReason,
  type MessageCorrelationValue,
  type MessageQueueValue,
  type MessageValue,
} from '@grevy/protocol';
import { isAwaitedProcess } from '../../behaviours/messages/awaited-correlations.js';
import { isMessageFor } from '../../behaviours/messages/inbound-events.js';
import {
  deliverCorrelation,
  hasAwaitedReceiver,
  publicationRejection,
  type Receivers,
  receiversOf,
  requiredPermissions,
} from '../../behaviours/messages/message-delivery.js';
import { enqueueMessage, mustBeQueued } from '../../behaviours/messages/message-queue.js';
import { offerToStart } from '../../behaviours/messages/message-start-events.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, type Rejection } from '../../kernel/rejection.js';
import { guarded, onProcess } from '../../permissions/guarded.js';
import { addressOf } from '../../state/buffered-message.js';
import { tenantScoped } from '../../state/process-definition.js';

interface Delivery {
  readonly message: MessageValue;
  readonly receivers: Receivers;
}

export const correlateMessageWithResult = guarded<'MESSAGE_CORRELATION', Delivery>({
  find(processing, { value, timestamp }) {
    const { name, correlationKey, variables, tenantId, businessId, inbound, traceparent } = value;
    const message = VALUE_TYPES.MESSAGE.value.create({
      name,
      correlationKey,
      variables,
      tenantId,
      businessId,
      inbound,
      traceparent,
      timeToLive: 0,
      deadline: timestamp,
    });
    if (value.toolName !== '') return deliveryOfToolCall(processing, value, message);
    return (
      publicationRejection(processing, message) ?? { message, receivers: receiversOf(processing, message) }
    );
  },
  needs: ({ receivers }) =>
    requiredPermissions(receivers).flatMap(([permission, subscriptions]) =>
      subscriptions.map(({ value }) => onProcess(permission, value)),
    ),
  process(processing, { message, receivers }, { value }) {
    // A gateway of 2.1.0 would look for a reply that nobody records.
    if (value.replyingProcessId !== '' && !value.replyRequest.isAwaited)
      return processing.rejectAndRespond(
        'INVALID_STATE',
        'Expected a request for a reply from an upgraded gateway. The message was not sent.',
      );
    const unknownId = unknownElementOf(processing, value);
    if (unknownId !== undefined)
      return processing.rejectAndRespond(
        'INVALID_ARGUMENT',
        `Expected elementIds of process '${value.replyingProcessId}', but none of its versions has an element '${unknownId}'. The message was not sent.`,
      );
    const isQueued = value.toolName === '' && mustBeQueued(processing, message);
    if (!isQueued && !hasAwaitedReceiver(value, receivers)) {
      processing.rejectAndRespond('NOT_FOUND', noReceiverReason(processing, message, value));
      return;
    }
    const messageKey = processing.newEvent('MESSAGE', 'PUBLISHED', message);
    const correlation = {
      ...value,
      variables: EMPTY_DOCUMENT,
      inbound: NO_INBOUND_EVENT,
      traceparent: '',
      messageKey,
    };
    processing.awaitResult(messageKey, []);
    if (!isQueued) return deliverCorrelation(processing, correlation, message, receivers);
    processing.event('MESSAGE_CORRELATION', 'CORRELATING', messageKey, correlation);
    enqueueMessage(processing, messageKey, message, receivers, limitsOfSender(processing, receivers));
  },
});

/** Any version counts, because a program serves the instances of all versions, and those may run on other partitions. */
function unknownElementOf(
  { state }: Processing,
  { replyRequest, replyingProcessId, tenantId }: MessageCorrelationValue,
): string | undefined {
  if (replyRequest.elementIds.length === 0) return undefined;
  const keys = state.processVersions.get(tenantScoped(tenantId, replyingProcessId))?.keys ?? [];
  const isKnown = (id: string) =>
    keys.findLast((key) => state.processModels.get(key).elementsById.has(id)) !== undefined;
  return keys.length === 0 ? undefined : replyRequest.elementIds.find((id) => !isKnown(id));
}

/**
 * Returns the processes to which the sender is permitted to correlate a message. A queued message is stored with this list. Other
 * processes may subscribe while the message waits, and the list restricts which of them can receive it.
 */
function limitsOfSender(processing: Processing, checked: Receivers): MessageQueueValue['limits'] {
  return requiredPermissions(checked).flatMap(([permission, subscriptions]) => {
    const permitted = processing.permittedProcessIds(permission);
    if (permitted === undefined) return [];
    return {
      permission,
      processIds: [...permitted, ...subscriptions.map(({ value }) => value.bpmnProcessId)],
    };
  });
}

/**
 * Selects the receiver of an MCP tool call: only the tool's own process starts, even if others wait for that message name (ADR
 * 50).
 */
function deliveryOfToolCall(
  { state }: Processing,
  { toolName, processDefinitionKey }: MessageCorrelationValue,
  message: MessageValue,
): Delivery | Rejection {
  const start = state.messageStartEventSubscriptions.find(processDefinitionKey, message.name);
  return start?.value.tenantId === message.tenantId
    ? { message, receivers: { waiting: [], starting: [start] } }
    : notFound(
        `The process of the tool '${toolName}' has just been replaced or deleted. List the tools again.`,
      );
}

/**
 * Explains why a message has no receiver. If a start event accepts the message, the explanation assumes that an active
 * instance already has its correlation key or business id.
 */
function noReceiverReason(
  processing: Processing,
  message: MessageValue,
  correlation: MessageCorrelationValue,
): string {
  const { messageSubscriptions, messageStartEventSubscriptions } = processing.state;
  const locked = messageStartEventSubscriptions
    .ofMessage(message.tenantId, message.name)
    .find(
      ({ value }) =>
        isAwaitedProcess(correlation, value.bpmnProcessId) &&
        offerToStart(processing, value, message) !== undefined,
    );
  if (locked === undefined) {
    if (correlation.replyingProcessId !== '')
      return `${noSubscriptionReason(message)} Only process '${correlation.replyingProcessId}' can reply.`;
    const [other] = messageSubscriptions.firstWaitingOfEachProcess(addressOf(message), '', (fingerprint) =>
      isMessageFor(message, fingerprint),
    );
    const hint =
      other === undefined || message.businessId === ''
        ? ''
        : ` No instance that waits for it has the business id '${message.businessId}'.`;
    return `${noSubscriptionReason(message)}${hint}`;
  }
  const held = message.businessId === '' ? 'correlation key' : 'correlation key or business id';
  return (
    `${noSubscriptionReason(message)} The message starts process '${locked.value.bpmnProcessId}', ` +
    `but an instance with this ${held} is still active.`
  );
}
