/**
 * Pauses a stream of `node:http` or `node:http2` with bounded memory. `Readable.pause` alone keeps an object for each
 * chunk that still arrives, and a sender can make tens of thousands of them from one read or one flow-control window.
 */
import type { Readable } from 'node:stream';
import { ByteAccumulator } from './byte-accumulator.js';

/**
 * Pauses a stream. Chunks that its source still pushes are collected in one buffer, and the source is told to stop. The stream
 * gets the collected bytes as one chunk when it is released or when its source ends.
 * @param onGrowth is called with each increase of the buffer's memory, in bytes
 * @returns the function that releases the stream. It returns the collected bytes if the stream was destroyed before it got them.
 */
export function holdBack(stream: Readable, onGrowth?: (bytes: number) => void): () => Buffer | undefined {
  const held = new ByteAccumulator();
  const { push } = stream;
  let isHeld = true;
  const release = (): Buffer | undefined => {
    if (isHeld) stream.push = push;
    isHeld = false;
    if (held.length === 0) return undefined;
    if (stream.destroyed) return held.take();
    stream.push(held.take());
    return undefined;
  };
  // The function is not assigned to `stream.push` directly, because V8 would then allocate it in the old generation of the heap.
  // From there, it would keep the stream and all its references alive until the next full garbage collection.
  const hold = (chunk: Buffer | null): boolean => {
    if (chunk === null) {
      if (stream.destroyed) return false;
      release();
      return stream.push(null);
    }
    const before = held.memoryBytes;
    held.add(chunk);
    if (held.memoryBytes > before) onGrowth?.(held.memoryBytes - before);
    return false;
  };
  stream.push = hold;
  return release;
}
