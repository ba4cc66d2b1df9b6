/** The bus between two processes: on a pipe, each packet behind its length in bytes (`u32`, little-endian). */
import type { Duplex } from 'node:stream';
import type { Channel } from '@grevy/protocol';

const LENGTH_BYTES = 4;

export function pipeChannel(pipe: Duplex): Channel {
  // Whatever breaks a pipe closes it.
  pipe.on('error', () => undefined);
  return {
    send(bytes) {
      if (!pipe.writable) return;
      const length = Buffer.allocUnsafe(LENGTH_BYTES);
      length.writeUInt32LE(bytes.length);
      // The packets of one turn leave in one write, and wake the other process once.
      if (pipe.writableCorked === 0) {
        pipe.cork();
        process.nextTick(() => pipe.uncork());
      }
      pipe.write(length);
      pipe.write(bytes);
    },
    onBytes(listener) {
      const packets = new Packets(listener);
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

/** Puts packets together from what the pipe brings. */
class Packets {
  #chunks: Buffer[] = [];
  #held = 0;
  #needed = LENGTH_BYTES;
  #isInPacket = false;

  constructor(private readonly listener: (packet: Uint8Array) => void) {}

  add(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#held += chunk.length;
    while (this.#held >= this.#needed) {
      const bytes = this.#take(this.#needed);
      this.#needed = this.#isInPacket ? LENGTH_BYTES : bytes.readUInt32LE();
      this.#isInPacket = !this.#isInPacket;
      if (!this.#isInPacket) this.listener(bytes);
    }
  }

  #take(length: number): Buffer {
    const [first = Buffer.alloc(0)] = this.#chunks;
    const all = this.#chunks.length === 1 ? first : Buffer.concat(this.#chunks, this.#held);
    this.#held -= length;
    this.#chunks = this.#held === 0 ? [] : [all.subarray(length)];
    return all.subarray(0, length);
  }
}
