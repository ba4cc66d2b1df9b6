/** Dispatches each HTTP/2 stream to the gRPC method that it calls, or refuses the stream. */
import type { IncomingHttpHeaders } from 'node:http2';
import { ByteBudget } from '@grevy/runtime/memory';
import { Receipts } from '../connections/receipts.js';
import { RequestIntake } from '../connections/request-intake.js';
import { Roster } from '../connections/roster.js';
import { TrustedProxies } from '../connections/trusted-proxies.js';
import { UnreadResponses } from '../connections/unread-responses.js';
import { methodNotFound } from '../errors.js';
import type { Http2TransportOptions } from './accepting.js';
import type { CallStream } from './call-stream.js';
import { endCallMethod } from './end-call.js';
import { type CallContext, Http2Call, refuse } from './http2-call.js';
import { MessageInflation } from './message-inflation.js';
import { encodingError, refusalOf } from './request-headers.js';
import type { ServedMethod } from './transport.js';

/** Creates the state that all calls of a server share. */
export function callContext(options: Http2TransportOptions): CallContext {
  const { connections, maxMessageSizeBytes, logger, runtime } = options;
  const requestBytes = new ByteBudget(connections.maxRequestBytes);
  return {
    runtime,
    open: new Roster(),
    byId: new Map(),
    maxMessageSizeBytes,
    requestBytes,
    intake: new RequestIntake(requestBytes, connections.requestReceiveTimeoutMs, logger, runtime),
    unreadResponses: new UnreadResponses(connections.maxUnreadResponseBytes, logger, runtime),
    receipts: new Receipts(),
    inflation: new MessageInflation(),
    proxies: TrustedProxies.of(connections),
  };
}

export function callListener(
  methods: readonly ServedMethod[],
  context: CallContext,
): (stream: CallStream, headers: IncomingHttpHeaders) => void {
  const methodByPath = new Map([...methods, endCallMethod(context)].map((method) => [method.path, method]));
  return (stream, headers) => {
    const slot = context.intake.slotFor(stream);
    if (slot === undefined) return;
    const refusal = refusalOf(headers);
    if (refusal !== undefined) {
      refuse(stream, slot, refusal.httpStatus, refusal.error);
      return;
    }
    const path = headers[':path'] ?? '';
    const method = methodByPath.get(path);
    if (method === undefined) {
      refuse(stream, slot, 200, methodNotFound(path));
      return;
    }
    const error = encodingError(headers);
    if (error === undefined) Http2Call.serve(stream, slot, headers, method, context);
    else refuse(stream, slot, 200, error);
  };
}
