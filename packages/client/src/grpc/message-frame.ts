/** The framing of gRPC messages: a compression flag and four bytes of length, followed by the message (gRPC over HTTP/2). */
import { FrameSplitter } from '@grevy/runtime/memory';

const PREFIX_BYTES = 5;

export class MessageTooLargeError extends Error {
  override readonly name = 'MessageTooLargeError';
}

/**
 * Prepends the gRPC frame header to a message.
 * @throws MessageTooLargeError if the message exceeds the size limit
 */
export function framed(message: Uint8Array, maxMessageSizeBytes: number): Buffer {
  if (message.length > maxMessageSizeBytes) {
    throw new MessageTooLargeError(
      `Attempted to send message larger than max (${message.length} vs ${maxMessageSizeBytes})`,
    );
  }
  const frame = Buffer.allocUnsafe(PREFIX_BYTES + message.length);
  frame.writeUInt8(0, 0);
  frame.writeUInt32BE(message.length, 1);
  frame.set(message, PREFIX_BYTES);
  return frame;
}

/** Extracts the messages from the data of a response, regardless of the chunk boundaries. */
export class MessageReader {
  readonly #splitter: FrameSplitter;
  readonly #complete: Buffer[] = [];

  constructor(private readonly maxMessageSizeBytes: number) {
    this.#splitter = new FrameSplitter(
      { headerBytes: PREFIX_BYTES, payloadBytes: (data, start) => this.#lengthOf(data, start) },
      (data, start, end) => this.#complete.push(data.subarray(start + PREFIX_BYTES, end)),
    );
  }

  /** Whether a message has begun and not ended. */
  get isWithinMessage(): boolean {
    return this.#splitter.isWithinFrame;
  }

  /**
   * Adds a chunk of data, and returns the messages that it completes.
   * @throws MessageTooLargeError, or Error for a compressed message, because the client never requests compression
   */
  add(chunk: Buffer): readonly Buffer[] {
    this.#splitter.add(chunk);
    return this.#complete.splice(0);
  }

  #lengthOf(data: Buffer, start: number): number {
    const length = data.readUInt32BE(start + 1);
    if (length > this.maxMessageSizeBytes) {
      throw new MessageTooLargeError(
        `Received message larger than max (${length} vs ${this.maxMessageSizeBytes})`,
      );
    }
    if (data.readUInt8(start) !== 0)
      throw new Error('Received a compressed message although compression was not requested');
    return length;
  }
}
