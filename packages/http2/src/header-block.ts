/** A block of header fields that came in one frame or in several (RFC 9113, section 4.3). */
import { ByteAccumulator } from '@grevy/runtime/memory';
import { ConnectionError, ErrorCode, MAX_31_BITS, StreamError } from './frames.js';
import { MAX_CONTINUATIONS, MAX_HEADER_BLOCK_BYTES } from './limits.js';

export const PRIORITY_BYTES = 5;

export class HeaderBlock {
  readonly #bytes = new ByteAccumulator();
  #frames = 0;

  constructor(
    readonly streamId: number,
    /** Whether this block ends its stream. */
    readonly isEnd: boolean,
    /** The id of the stream that this stream depends on, or 0 if there is no dependency. */
    readonly dependency: number,
  ) {}

  /**
   * Appends a frame's part of the block.
   * @throws ConnectionError if the block has too many bytes or frames
   */
  add(part: Buffer): void {
    this.#bytes.add(part, MAX_HEADER_BLOCK_BYTES);
    this.#frames += 1;
    if (this.#bytes.length > MAX_HEADER_BLOCK_BYTES || this.#frames > 1 + MAX_CONTINUATIONS) {
      throw new ConnectionError(ErrorCode.ENHANCE_YOUR_CALM, 'Its header fields are too large');
    }
  }

  get bytes(): Buffer {
    return this.#bytes.bytes;
  }
}

/**
 * Reads the stream dependency of a priority. Priorities are ignored, but must still be well-formed (section 5.3.1 of RFC 7540).
 */
export function dependencyOf(payload: Buffer): number {
  if (payload.length < PRIORITY_BYTES) {
    throw new ConnectionError(ErrorCode.FRAME_SIZE_ERROR, 'A priority is too short');
  }
  return payload.readUInt32BE() & MAX_31_BITS;
}

/**
 * Checks the priority dependency of a stream.
 * @throws StreamError if the stream depends on itself
 */
export function checkDependency(dependency: number, streamId: number): void {
  if (dependency === streamId) throw new StreamError(ErrorCode.PROTOCOL_ERROR, 'A stream depends on itself');
}
