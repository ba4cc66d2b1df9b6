/** Messages on the wire: a flag for compression, four bytes of length, the message (gRPC over HTTP/2). */

const PREFIX_BYTES = 5;

export class MessageTooLargeError extends Error {
  override readonly name = 'MessageTooLargeError';
}

/** @throws MessageTooLargeError */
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

/** Finds the messages in the data of a response, however it is cut. */
export class MessageReader {
  #chunks: Buffer[] = [];
  #bytes = 0;
  /** There is nothing to find before so many bytes have come. */
  #wantedBytes = PREFIX_BYTES;

  constructor(private readonly maxMessageSizeBytes: number) {}

  /** Whether a message has begun and not ended. */
  get isWithinMessage(): boolean {
    return this.#bytes > 0;
  }

  /**
   * @returns the messages that are complete with this chunk
   * @throws MessageTooLargeError, or Error for a compressed message, which nobody asked for
   */
  add(chunk: Buffer): readonly Buffer[] {
    // Most chunks are one whole message.
    const isWhole = this.#bytes === 0 && chunk.length >= PREFIX_BYTES;
    if (isWhole && chunk.length === PREFIX_BYTES + this.#lengthOf(chunk))
      return [chunk.subarray(PREFIX_BYTES)];
    this.#chunks.push(chunk);
    this.#bytes += chunk.length;
    if (this.#bytes < this.#wantedBytes) return [];
    const messages: Buffer[] = [];
    let rest = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    this.#wantedBytes = PREFIX_BYTES;
    while (rest.length >= PREFIX_BYTES) {
      const frameBytes = PREFIX_BYTES + this.#lengthOf(rest);
      if (rest.length < frameBytes) {
        this.#wantedBytes = frameBytes;
        break;
      }
      messages.push(rest.subarray(PREFIX_BYTES, frameBytes));
      rest = rest.subarray(frameBytes);
    }
    this.#chunks = rest.length === 0 ? [] : [rest];
    this.#bytes = rest.length;
    return messages;
  }

  #lengthOf(frame: Buffer): number {
    const length = frame.readUInt32BE(1);
    if (length > this.maxMessageSizeBytes) {
      throw new MessageTooLargeError(
        `Received message larger than max (${length} vs ${this.maxMessageSizeBytes})`,
      );
    }
    if (frame.readUInt8(0) !== 0) throw new Error('Received a compressed message without asking for one');
    return length;
  }
}
