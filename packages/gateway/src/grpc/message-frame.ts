/**
 * The framing of gRPC messages: a one-byte compression flag, a four-byte length, then the message (gRPC over HTTP/2,
 * "Length-Prefixed-Message").
 */
import { ByteAccumulator } from '@grevy/runtime/memory';
import { messageTooLarge } from '../errors.js';
import { GrpcError, StatusCode } from './status.js';

const PREFIX_BYTES = 5;

/** The one message of a request. */
export interface RequestMessage {
  readonly bytes: Buffer;
  readonly isCompressed: boolean;
}

/** Assembles the single message of a request from its chunks, and rejects a message that exceeds the maximum size. */
export class RequestReader {
  readonly #received = new ByteAccumulator();
  /** The size of the message including its prefix; undefined until the prefix has arrived. */
  #frameBytes: number | undefined;
  #isCompressed = false;

  constructor(private readonly maxMessageSizeBytes: number) {}

  /** The memory that the incomplete message takes. */
  get memoryBytes(): number {
    return this.#received.memoryBytes;
  }

  /**
   * Adds a received chunk.
   * @throws GrpcError if the request has more than one message, or the message is too large
   */
  add(chunk: Buffer): void {
    const received = this.#received;
    received.add(chunk, this.#frameBytes);
    if (this.#frameBytes === undefined && received.length >= PREFIX_BYTES) this.#readPrefix();
    if (this.#frameBytes !== undefined && received.length > this.#frameBytes) {
      throw protocolError('Too many requests');
    }
  }

  /**
   * Returns the message once the client has sent everything. Its bytes may be a slice of a much larger buffer, so a waiting call
   * must not keep them.
   * @throws GrpcError if the message is incomplete
   */
  message(): RequestMessage {
    const frame = this.#received.take();
    if (frame.length === 0) throw protocolError('Half-closed without a request');
    if (frame.length !== this.#frameBytes) throw protocolError('Encountered end-of-stream mid-frame');
    return { bytes: frame.subarray(PREFIX_BYTES), isCompressed: this.#isCompressed };
  }

  /** Frees what has arrived of a request that will not be served. */
  discard(): void {
    this.#received.take();
  }

  #readPrefix(): void {
    const prefix = this.#received.bytes;
    const flags = prefix.readUInt8(0);
    const length = prefix.readUInt32BE(1);
    if (flags > 1) throw protocolError('gRPC frame header malformed: reserved bits not zero');
    if (length > this.maxMessageSizeBytes) throw messageTooLarge(length, this.maxMessageSizeBytes);
    this.#isCompressed = flags === 1;
    this.#frameBytes = PREFIX_BYTES + length;
  }
}

/** A message with its prefix, uncompressed. */
export function framed(message: Uint8Array): Buffer {
  const frame = Buffer.allocUnsafe(PREFIX_BYTES + message.length);
  frame.writeUInt8(0, 0);
  frame.writeUInt32BE(message.length, 1);
  frame.set(message, PREFIX_BYTES);
  return frame;
}

function protocolError(message: string): GrpcError {
  return new GrpcError(StatusCode.INTERNAL, message, [], 'plain');
}
