/**
 * Messages as they travel: one byte that tells whether the message is compressed, four of length, then the message (gRPC
 * over HTTP/2, "Length-Prefixed-Message").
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

/** Puts the one message of a request together. Takes no more than a message of the largest size. */
export class RequestReader {
  readonly #received = new ByteAccumulator();
  /** Of the whole frame; unknown until its prefix is there. */
  #frameBytes: number | undefined;
  #isCompressed = false;

  constructor(private readonly maxMessageSizeBytes: number) {}

  /** The memory that the incomplete message takes. */
  get memoryBytes(): number {
    return this.#received.memoryBytes;
  }

  /** @throws GrpcError if this is not one message, or a too large one */
  add(chunk: Buffer): void {
    const received = this.#received;
    received.add(chunk, this.#frameBytes);
    if (this.#frameBytes === undefined && received.length >= PREFIX_BYTES) this.#readPrefix();
    if (this.#frameBytes !== undefined && received.length > this.#frameBytes) {
      throw protocolError('Too many requests');
    }
  }

  /**
   * The client has sent everything. The bytes may be a slice of a much larger buffer, which a call that waits must not keep.
   * @throws GrpcError if that is not a whole message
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
