// A socket without a network: a test pushes what comes, and finds what was written.
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';

export class MemorySocket extends Duplex {
  readonly written: Buffer[] = [];

  /** A connection asks nothing else of a socket than what every duplex stream has. */
  get asSocket(): Socket {
    return this as unknown as Socket;
  }

  override _read(): void {
    // The test pushes.
  }

  override _write(chunk: Buffer, _encoding: BufferEncoding, callback: () => void): void {
    this.written.push(Buffer.from(chunk));
    callback();
  }

  /** Lets the bytes arrive in pieces, and waits until the answer is written. */
  async bring(bytes: Buffer, pieceBytes: number): Promise<void> {
    for (let start = 0; start < bytes.length; start += pieceBytes) {
      this.push(bytes.subarray(start, start + pieceBytes));
    }
    await new Promise(setImmediate);
    await new Promise(setImmediate);
  }

  async hangUp(): Promise<void> {
    this.push(null);
    if (!this.closed) await new Promise((resolve) => this.once('close', resolve));
  }
}
