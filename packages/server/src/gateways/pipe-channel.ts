/** Carries the bus between two processes over a pipe. Each packet is preceded by its length in bytes (`u32`, little-endian). */
import type { Duplex } from 'node:stream';
import type { Channel } from '@grevy/protocol';
import { type FrameFormat, FrameSplitter } from '@grevy/runtime/memory';

const LENGTH_BYTES = 4;
const PACKET: FrameFormat = {
  headerBytes: LENGTH_BYTES,
  payloadBytes: (data, start) => data.readUInt32LE(start),
};

export function pipeChannel(pipe: Duplex): Channel {
  // Errors can be ignored, because every error also closes the pipe.
  pipe.on('error', () => undefined);
  return {
    send(bytes) {
      if (!pipe.writable) return;
      const length = Buffer.allocUnsafe(LENGTH_BYTES);
      length.writeUInt32LE(bytes.length);
      // The packets of one event loop turn are sent in one write, so they wake the other process only once.
      if (pipe.writableCorked === 0) {
        pipe.cork();
        process.nextTick(() => pipe.uncork());
      }
      pipe.write(length);
      pipe.write(bytes);
    },
    onBytes(listener) {
      const packets = new FrameSplitter(PACKET, (data, start, end) =>
        listener(data.subarray(start + LENGTH_BYTES, end)),
      );
      pipe.on('data', (chunk: Buffer) => {
        try {
          packets.add(chunk);
        } catch (error) {
          pipe.destroy(error instanceof Error ? error : undefined);
        }
      });
    },
    onClosed: (listener) => void pipe.once('close', () => listener()),
  };
}
