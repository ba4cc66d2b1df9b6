/**
 * Sends a message and waits for its reply, over REST and in-process (ADR 370). Each response is JSON text.
 * Invariant: once an instance has received the message, no error invites the client to send it again.
 */
import type { FoundReply, MessageWithReplyRequest, Reply, ReplyWaitRequest } from '@grevy/api';
import { documentEntries, EMPTY_DOCUMENT, keyToText } from '@grevy/protocol';
import { authorize } from '../authorize.js';
import type { Caller } from '../caller.js';
import { correlateMessage } from '../commands/correlate-message.js';
import { invalidArgument, notFound } from '../errors.js';
import { GrpcError, StatusCode } from '../grpc/status.js';
import { jsonWithVariables } from '../json-with-variables.js';
import type { StepWaits } from '../step-waits.js';
import { caseReaderOf, type CaseServices } from './case-reader.js';

interface ReplyServices extends CaseServices {
  readonly stepWaits: Pick<StepWaits, 'hold'>;
}

type OnGone = (listener: () => void) => void;
type Received = Pick<Reply, 'processInstanceKey' | 'messageKey' | 'messageVariables'>;

const NO_REPLY_YET: FoundReply = {
  status: 'TIMEOUT',
  triggeredElementId: null,
  elementId: null,
  reason: null,
  incidents: [],
  variables: [],
};

/** With a `requestTimeout` of 0, the response only names the message and its receiver, for `waitForReply`. */
export async function requestReply(
  request: MessageWithReplyRequest,
  caller: Caller,
  services: ReplyServices,
  onGone: OnGone,
): Promise<string> {
  const { processDefinitionId: replyingProcessId, variables = EMPTY_DOCUMENT, tenantId = '' } = request;
  const { elementIds, fetchVariables, requestTimeout } = request;
  // Whatever could prevent the wait is checked before the message is sent.
  if (replyingProcessId === '') throw invalidArgument('No processDefinitionId provided.');
  authorize(caller.access, 'PROCESS_DEFINITION.READ_PROCESS_INSTANCE', replyingProcessId);
  const reader = caseReaderOf(services);
  const messageVariables = documentEntries(variables).map(([name]) => name);
  let received: Received = { processInstanceKey: null, messageKey: null, messageVariables };
  try {
    const reply = await services.stepWaits.hold(request, caller, onGone, async (signal) => {
      const value = await correlateMessage.execute(
        { ...request, variables, tenantId, replyingProcessId },
        caller,
        services,
      );
      const keys = {
        processInstanceKey: keyToText(value.processInstanceKey),
        messageKey: keyToText(value.messageKey),
      };
      received = { ...received, ...keys };
      const wait = { ...keys, messageVariables, elementIds, fetchVariables, requestTimeout };
      return requestTimeout > 0 ? reader.awaitReply(wait, caller.access, signal) : undefined;
    });
    return jsonOf(received, reply ?? NO_REPLY_YET);
  } catch (error) {
    if (!(error instanceof GrpcError)) throw error;
    if (received.messageKey !== null) return jsonOf(received, { ...NO_REPLY_YET, reason: error.message });
    if (error.code !== StatusCode.NOT_FOUND) throw error;
    const reason = `${error.message.replace(/\.$/, '')}. The instance may be suspended, or may not wait for this message at present.`;
    return jsonOf(received, { ...NO_REPLY_YET, status: 'NOT_CORRELATED', reason });
  }
}

/** Waits for the reply to a message that an instance has received. It only reads, and so can be repeated. */
export async function waitForReply(
  request: ReplyWaitRequest,
  caller: Caller,
  services: ReplyServices,
  onGone: OnGone,
): Promise<string> {
  const { processInstanceKey, messageKey, messageVariables } = request;
  const reader = caseReaderOf(services);
  const reply = await services.stepWaits.hold(request, caller, onGone, (signal) =>
    reader.awaitReply(request, caller.access, signal),
  );
  if (reply !== undefined) return jsonOf({ processInstanceKey, messageKey, messageVariables }, reply);
  throw notFound(
    `Expected to find a process instance with key '${processInstanceKey}' that has received message '${messageKey}', but there is none`,
  );
}

function jsonOf(
  received: Received,
  { status, variables, ...rest }: Omit<FoundReply, 'status'> & Pick<Reply, 'status'>,
): string {
  return jsonWithVariables({ status, ...received, ...rest }, variables);
}
