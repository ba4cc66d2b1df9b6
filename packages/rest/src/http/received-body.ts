/** Reads the body of a REST request, and rejects a body that exceeds the size limits. */
import { BodyRejection, type IncomingRequest } from '@grevy/runtime';
import type { Reservation } from '@grevy/runtime/memory';
import { MAX_UPLOAD_OVERHEAD_BYTES } from '../limits.js';
import { contentTooLarge, Problem } from '../problem.js';
import type { RequestBody, StreamLimits } from './request-body.js';

/** The body of an incoming request. Nothing is read before `bytes` or `stream` is called. */
export class ReceivedBody implements RequestBody {
  readonly contentType: string;

  constructor(
    private readonly incoming: IncomingRequest,
    private readonly maxMessageSizeBytes: number,
    private readonly memory: Reservation,
  ) {
    this.contentType = incoming.request.headers['content-type'] ?? '';
  }

  async bytes(sizeFactor = 1): Promise<Uint8Array> {
    const overheadBytes = /^multipart\//i.test(this.contentType) ? MAX_UPLOAD_OVERHEAD_BYTES : 0;
    const maxBytes = this.maxMessageSizeBytes * sizeFactor + overheadBytes;
    try {
      return await this.incoming.readBody(maxBytes, this.memory.grow);
    } catch (error) {
      return this.#reject(error, maxBytes, 'zeebe.broker.network.maxMessageSize');
    }
  }

  async *stream({ maxBytes, heldBytes, setting }: StreamLimits): AsyncGenerator<Buffer> {
    try {
      yield* this.incoming.streamBody(maxBytes, heldBytes);
    } catch (error) {
      await this.#reject(error, maxBytes, setting);
    }
  }

  async #reject(error: unknown, maxBytes: number, setting: string): Promise<never> {
    if (!(error instanceof BodyRejection)) throw error;
    // The rest of the body is discarded, because the error response closes the connection.
    await this.incoming.discardBody();
    throw error.reason === 'too-large' ? tooLarge(maxBytes, setting) : tooMuchAtOnce();
  }
}

function tooLarge(maxBytes: number, setting: string): Problem {
  const detail = `The request body exceeds ${maxBytes} bytes (setting ${setting}).`;
  return contentTooLarge(detail, { connection: 'close' });
}

function tooMuchAtOnce(): Problem {
  const detail =
    'The bodies of open requests take too much memory. Please try again later, or send fewer large requests at once.';
  return new Problem(503, 'RESOURCE_EXHAUSTED', detail, { connection: 'close' });
}
