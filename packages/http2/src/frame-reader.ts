/** Splits the incoming bytes of a connection into frames, regardless of chunk boundaries (RFC 9113, section 4.1). */
import { type FrameFormat, FrameSplitter } from '@grevy/runtime/memory';
import { ConnectionError, ErrorCode, FRAME_HEADER_BYTES } from './frames.js';
import { MAX_FRAME_BYTES } from './limits.js';

/** Handles one frame. `payload` is a slice of a larger buffer, so a handler that keeps it must copy it. */
export type OnFrame = (type: number, flags: number, streamId: number, payload: Buffer) => void;

const NOTHING = Buffer.alloc(0);

const FORMAT: FrameFormat = {
  headerBytes: FRAME_HEADER_BYTES,
  payloadBytes(data, start) {
    const length = uint24(data, start);
    if (length <= MAX_FRAME_BYTES) return length;
    throw new ConnectionError(ErrorCode.FRAME_SIZE_ERROR, `A frame has ${length} bytes`);
  },
};

/** Splits bytes into frames. `add` throws a ConnectionError for an oversized frame, and rethrows the errors of `onFrame`. */
export class FrameReader extends FrameSplitter {
  constructor(onFrame: OnFrame) {
    super(FORMAT, (data, start, end) => {
      const payloadStart = start + FRAME_HEADER_BYTES;
      const streamId = (((data[start + 5] ?? 0) & 0x7f) << 24) | uint24(data, start + 6);
      const payload = payloadStart === end ? NOTHING : data.subarray(payloadStart, end);
      onFrame(data[start + 3] ?? 0, data[start + 4] ?? 0, streamId, payload);
    });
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
