/**
 * The call with which Grevy's client ends one of its polls or job streams without losing a response (spec 01 §4.5). It needs no
 * authentication, because only that client knows the random ID.
 */
import { END_CALL_PATH } from '@grevy/protocol';
import { MAX_END_CALL_REQUEST_BYTES } from '../limits.js';
import type { CallContext } from './http2-call.js';
import { GrpcError, StatusCode } from './status.js';
import type { MethodHandler, UnaryMethod } from './transport.js';

export function endCallMethod({
  byId,
}: CallContext): UnaryMethod & Pick<MethodHandler, 'maxMessageSizeBytes'> {
  return {
    kind: 'unary',
    path: END_CALL_PATH,
    maxMessageSizeBytes: MAX_END_CALL_REQUEST_BYTES,
    handle(request) {
      const call = byId.get(Buffer.from(request).toString());
      if (call === undefined)
        return Promise.reject(new GrpcError(StatusCode.NOT_FOUND, 'This gateway has no call with that ID'));
      call.cancel();
      return Promise.resolve(new Uint8Array());
    },
  };
}
