/** The body of a request for an operation: read within limits, and rejected with a problem beyond them. */
import { BodyRejection, type IncomingRequest } from '@grevy/runtime';
import { MAX_HELD_BODY_BYTES, MAX_UPLOAD_OVERHEAD_BYTES } from '../limits.js';
import { Problem } from '../problem.js';
import type { RequestBody } from './request-body.js';

/** Nothing is read before `bytes` is called. */
export function bodyOf(incoming: IncomingRequest, maxMessageSizeBytes: number): RequestBody {
  const contentType = incoming.request.headers['content-type'] ?? '';
  const maxBytes = maxMessageSizeBytes + (/^multipart\//i.test(contentType) ? MAX_UPLOAD_OVERHEAD_BYTES : 0);
  return {
    contentType,
    bytes: () =>
      incoming.readBody(maxBytes).catch(async (error: unknown) => {
        if (!(error instanceof BodyRejection)) throw error;
        // The problem closes the connection.
        await incoming.discardBody();
        throw error.reason === 'too-large' ? tooLarge(maxBytes) : tooMuchAtOnce();
      }),
  };
}

function tooLarge(maxBytes: number): Problem {
  const detail = `The request body exceeds ${maxBytes} bytes (setting zeebe.broker.network.maxMessageSize).`;
  return new Problem(413, 'Content Too Large', detail, { connection: 'close' });
}

function tooMuchAtOnce(): Problem {
  const detail =
    `Expected to hold request bodies of at most ${MAX_HELD_BODY_BYTES} bytes at the same time ` +
    '(MAX_HELD_BODY_BYTES), but there are more. Please try again later.';
  return new Problem(503, 'RESOURCE_EXHAUSTED', detail, { connection: 'close' });
}
