/** Finds the frames in what a connection brings, however it is cut (RFC 9113, section 4.1). */
import { ConnectionError, ErrorCode, FRAME_HEADER_BYTES } from './frames.js';
import { MAX_FRAME_BYTES } from './limits.js';

/** @param payload is only good until the next chunk comes, unless it is copied */
export type OnFrame = (type: number, flags: number, streamId: number, payload: Buffer) => void;

const NOTHING = Buffer.alloc(0);

export class FrameReader {
  /** A frame that has begun and not ended. */
  #chunks: Buffer[] = [];
  #bytes = 0;
  #wantedBytes = FRAME_HEADER_BYTES;

  constructor(private readonly onFrame: OnFrame) {}

  /** @throws ConnectionError for a frame that is too large, and what `onFrame` throws */
  add(chunk: Buffer): void {
    let data = chunk;
    if (this.#bytes > 0) {
      this.#chunks.push(chunk);
      this.#bytes += chunk.length;
      if (this.#bytes < this.#wantedBytes) return;
      data = Buffer.concat(this.#chunks, this.#bytes);
    }
    const rest = this.#readFrames(data);
    // A copy, as the chunk that it came with may be much larger, and the next one may not come soon.
    this.#chunks = rest.length === 0 ? [] : [Buffer.from(rest)];
    this.#bytes = rest.length;
  }

  #readFrames(data: Buffer): Buffer {
    let start = 0;
    this.#wantedBytes = FRAME_HEADER_BYTES;
    while (data.length - start >= FRAME_HEADER_BYTES) {
      const length = uint24(data, start);
      if (length > MAX_FRAME_BYTES) {
        throw new ConnectionError(ErrorCode.FRAME_SIZE_ERROR, `A frame has ${length} bytes`);
      }
      const payloadStart = start + FRAME_HEADER_BYTES;
      const end = payloadStart + length;
      if (data.length < end) {
        this.#wantedBytes = end - start;
        break;
      }
      const streamId = (((data[start + 5] ?? 0) & 0x7f) << 24) | uint24(data, start + 6);
      const payload = length === 0 ? NOTHING : data.subarray(payloadStart, end);
      this.onFrame(data[start + 3] ?? 0, data[start + 4] ?? 0, streamId, payload);
      start = end;
    }
    return start === 0 ? data : data.subarray(start);
  }
}

function uint24(data: Buffer, start: number): number {
  return ((data[start] ?? 0) << 16) | ((data[start + 1] ?? 0) << 8) | (data[start + 2] ?? 0);
}

/** The payload without its padding (section 6.1). @throws ConnectionError for more padding than payload */
export function withoutPadding(payload: Buffer): Buffer {
  const padding = payload[0];
  if (padding === undefined || padding >= payload.length) {
    throw new ConnectionError(ErrorCode.PROTOCOL_ERROR, 'A frame has more padding than bytes');
  }
  return payload.subarray(1, payload.length - padding);
}
