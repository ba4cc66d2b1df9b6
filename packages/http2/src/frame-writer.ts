/** Gathers the frames that leave in one write (RFC 9113, section 6). */
import { Flag, FRAME_HEADER_BYTES, FrameType, PING_BYTES, SETTING_BYTES } from './frames.js';
import { MAX_FRAME_BYTES, MAX_SPARE_BUFFERS } from './limits.js';

const BUFFER_BYTES = 65_536;
/** The smallest remainder of a buffer that is kept for reuse. */
const MIN_SPARE_BYTES = 1_024;
const NOTHING = Buffer.alloc(0);
/** Up to this many bytes are copied faster by a loop than by `Buffer.copy`. */
const MAX_LOOPED_BYTES = 48;

/** A pool of unused buffers and buffer remainders. All connections share it, so that an idle connection holds no buffer. */
const spare: Buffer[] = [];

export class FrameWriter {
  #buffer: Buffer = NOTHING;
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** Returns the bytes written since the last call, and resets the writer. */
  take(): Buffer {
    const bytes = this.#buffer.subarray(0, this.#length);
    // Only the unused remainder may be reused, because the returned bytes have yet to be sent.
    const rest = this.#buffer.subarray(this.#length);
    if (rest.length >= MIN_SPARE_BYTES && spare.length < MAX_SPARE_BUFFERS) spare.push(rest);
    this.#buffer = NOTHING;
    this.#length = 0;
    return bytes;
  }

  preface(text: string): void {
    this.#reserve(text.length);
    this.#length += this.#buffer.write(text, this.#length, 'latin1');
  }

  settings(settings: readonly (readonly [id: number, value: number])[]): void {
    this.#frame(FrameType.SETTINGS, 0, 0, settings.length * SETTING_BYTES);
    for (const [id, value] of settings) {
      this.#length = this.#buffer.writeUInt16BE(id, this.#length);
      this.#length = this.#buffer.writeUInt32BE(value, this.#length);
    }
  }

  settingsAck(): void {
    this.#frame(FrameType.SETTINGS, Flag.ACK, 0, 0);
  }

  /** Writes a header block as a HEADERS frame, followed by CONTINUATION frames if it does not fit. */
  headers(streamId: number, block: Buffer, endStream: boolean): void {
    const end = Math.min(block.length, MAX_FRAME_BYTES);
    const flags = (endStream ? Flag.END_STREAM : 0) | (end === block.length ? Flag.END_HEADERS : 0);
    this.#frame(FrameType.HEADERS, flags, streamId, end);
    this.#bytes(block, 0, end);
    for (let start = end; start < block.length; start += MAX_FRAME_BYTES) {
      const next = Math.min(block.length, start + MAX_FRAME_BYTES);
      this.#frame(
        FrameType.CONTINUATION,
        next === block.length ? Flag.END_HEADERS : 0,
        streamId,
        next - start,
      );
      this.#bytes(block, start, next);
    }
  }

  /** Writes a DATA frame with a part of a body, which must not exceed MAX_FRAME_BYTES. */
  data(streamId: number, body: Buffer, start: number, end: number, endStream: boolean): void {
    this.#frame(FrameType.DATA, endStream ? Flag.END_STREAM : 0, streamId, end - start);
    this.#bytes(body, start, end);
  }

  reset(streamId: number, code: number): void {
    this.#frame(FrameType.RST_STREAM, 0, streamId, 4);
    this.#length = this.#buffer.writeUInt32BE(code, this.#length);
  }

  windowUpdate(streamId: number, bytes: number): void {
    this.#frame(FrameType.WINDOW_UPDATE, 0, streamId, 4);
    this.#length = this.#buffer.writeUInt32BE(bytes, this.#length);
  }

  ping(payload: Buffer, isAnswer: boolean): void {
    this.#frame(FrameType.PING, isAnswer ? Flag.ACK : 0, 0, PING_BYTES);
    this.#bytes(payload, 0, PING_BYTES);
  }

  /**
   * Writes a GOAWAY frame.
   * @param lastStreamId the id of the peer's last stream that this side has processed
   */
  goaway(lastStreamId: number, code: number, reason = ''): void {
    const text = Buffer.from(reason);
    this.#frame(FrameType.GOAWAY, 0, 0, 8 + text.length);
    this.#length = this.#buffer.writeUInt32BE(lastStreamId, this.#length);
    this.#length = this.#buffer.writeUInt32BE(code, this.#length);
    this.#bytes(text, 0, text.length);
  }

  #frame(type: number, flags: number, streamId: number, payloadBytes: number): void {
    this.#reserve(FRAME_HEADER_BYTES + payloadBytes);
    const buffer = this.#buffer;
    let at = this.#length;
    buffer[at++] = payloadBytes >>> 16;
    buffer[at++] = payloadBytes >>> 8;
    buffer[at++] = payloadBytes;
    buffer[at++] = type;
    buffer[at++] = flags;
    buffer[at++] = streamId >>> 24;
    buffer[at++] = streamId >>> 16;
    buffer[at++] = streamId >>> 8;
    buffer[at++] = streamId;
    this.#length = at;
  }

  #bytes(source: Buffer, start: number, end: number): void {
    if (end - start > MAX_LOOPED_BYTES) {
      this.#length += source.copy(this.#buffer, this.#length, start, end);
      return;
    }
    const buffer = this.#buffer;
    let at = this.#length;
    for (let from = start; from < end; from += 1) buffer[at++] = source[from] ?? 0;
    this.#length = at;
  }

  #reserve(bytes: number): void {
    const needed = this.#length + bytes;
    if (needed <= this.#buffer.length) return;
    const found = this.#length === 0 ? spare.pop() : undefined;
    const larger =
      found !== undefined && found.length >= needed
        ? found
        : Buffer.allocUnsafe(Math.max(BUFFER_BYTES, 2 * needed));
    this.#buffer.copy(larger, 0, 0, this.#length);
    this.#buffer = larger;
  }
}
