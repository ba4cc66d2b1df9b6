/**
 * Splits a stream of chunks into length-prefixed frames, regardless of chunk boundaries. Only a frame that spans several chunks
 * is copied.
 */
import { ByteAccumulator } from './byte-accumulator.js';

export interface FrameFormat {
  readonly headerBytes: number;
  /** Reads the payload length from the header that begins at `start`. Throws to reject the frame. */
  payloadBytes(data: Buffer, start: number): number;
}

export class FrameSplitter {
  /** The bytes of a frame that has only partly arrived. */
  readonly #partial = new ByteAccumulator();
  /** The length of the partial frame, or undefined until its header is complete. */
  #frameBytes: number | undefined;

  /**
   * Creates a splitter for one frame format.
   * @param onFrame is called with the buffer and the bounds of each frame, including its header
   */
  constructor(
    private readonly format: FrameFormat,
    private readonly onFrame: (data: Buffer, start: number, end: number) => void,
  ) {}

  get isWithinFrame(): boolean {
    return this.#partial.length > 0;
  }

  /**
   * Processes a chunk.
   * @throws any error of the format or of `onFrame`; the splitter cannot be used afterwards
   */
  add(chunk: Buffer): void {
    let start = 0;
    while (start < chunk.length) {
      const end = this.isWithinFrame ? Infinity : this.#endOfFrame(chunk, start);
      if (end > chunk.length) start = this.#continuePartial(chunk, start);
      else {
        this.onFrame(chunk, start, end);
        start = end;
      }
    }
  }

  /** Returns the end offset of the frame at `start`, or Infinity if its header is incomplete. */
  #endOfFrame(data: Buffer, start: number): number {
    const payloadStart = start + this.format.headerBytes;
    return payloadStart > data.length ? Infinity : payloadStart + this.format.payloadBytes(data, start);
  }

  /**
   * Adds the bytes that the partial frame's header or payload still lacks.
   * @returns the offset of the rest of the chunk
   */
  #continuePartial(chunk: Buffer, start: number): number {
    const partial = this.#partial;
    const wantedBytes = this.#frameBytes ?? this.format.headerBytes;
    const end = Math.min(chunk.length, start + wantedBytes - partial.length);
    partial.add(chunk.subarray(start, end), wantedBytes);
    if (partial.length < wantedBytes) return end;
    this.#frameBytes ??= this.#endOfFrame(partial.bytes, 0);
    if (partial.length < this.#frameBytes) return end;
    this.#frameBytes = undefined;
    const frame = partial.take();
    this.onFrame(frame, 0, frame.length);
    return end;
  }
}
