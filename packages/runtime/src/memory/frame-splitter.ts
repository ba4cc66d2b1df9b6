/**
 * Finds frames that begin with their length in a stream of chunks, however it is cut. Only a frame that spans several
 * chunks is copied.
 */
import { ByteAccumulator } from './byte-accumulator.js';

export interface FrameFormat {
  readonly headerBytes: number;
  /** The length of the payload behind the header that begins at `start`. Throws to reject the frame. */
  payloadBytes(data: Buffer, start: number): number;
}

export class FrameSplitter {
  /** A frame that has begun and not ended. */
  readonly #partial = new ByteAccumulator();
  /** The length of that frame; undefined until its header is complete. */
  #frameBytes: number | undefined;

  /** @param onFrame gets the place of a frame, header included */
  constructor(
    private readonly format: FrameFormat,
    private readonly onFrame: (data: Buffer, start: number, end: number) => void,
  ) {}

  get isWithinFrame(): boolean {
    return this.#partial.length > 0;
  }

  /** @throws what the format or `onFrame` throws; it cannot be used after that */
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

  /** Infinity if the header is incomplete. */
  #endOfFrame(data: Buffer, start: number): number {
    const payloadStart = start + this.format.headerBytes;
    return payloadStart > data.length ? Infinity : payloadStart + this.format.payloadBytes(data, start);
  }

  /** Takes what the header or the payload of the partial frame lacks. @returns where the rest of the chunk begins */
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
