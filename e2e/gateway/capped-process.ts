// Starts a server or a client with a small heap, and talks to it in frames and chunks of any size.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { frame } from '@grevy/test-support/network/raw-frames';

export const MEGABYTE = 1024 * 1024;
export const [DATA, HEADERS, SETTINGS, PING, UNKNOWN] = [0, 1, 4, 6, 0xee];
export const [ACK, END_HEADERS] = [1, 4];

/** Frames that mean nothing and fill most of a socket's read buffer. */
export const FILLER = Buffer.concat(Array(3).fill(frame(UNKNOWN, 0, 0, Buffer.alloc(16_000))));

export function startCapped(...args: string[]) {
  const child = fork(new URL('./capped-process.mjs', import.meta.url), args, {
    execArgv: ['--max-old-space-size=96', '--expose-gc'],
  });
  const died = once(child, 'exit').then(([code, signal]) => {
    throw new Error(`The process ended with ${code ?? signal}`);
  });
  const message = async () => (await Promise.race([once(child, 'message'), died]))[0];
  return {
    started: message(),
    /** Heap and buffers that are in use, in megabytes. */
    async memory(): Promise<number> {
      child.send('measure');
      return (await message()) / MEGABYTE;
    },
    stop: () => void child.kill(),
  };
}

/** Header fields without compression. */
export function headerBlock(fields: Record<string, string>): Buffer {
  const text = (value: string) => [Buffer.of(value.length), Buffer.from(value)];
  return Buffer.concat(
    Object.entries(fields).flatMap(([name, value]) => [Buffer.of(0), ...text(name), ...text(value)]),
  );
}

/** The prefix of a gRPC message of this length. */
export function messagePrefix(length: number): Buffer {
  const prefix = Buffer.alloc(5);
  prefix.writeUInt32BE(length, 1);
  return prefix;
}

export function repeated(bytes: Buffer, count: number): Buffer {
  return Buffer.alloc(bytes.length * count, bytes);
}

/** Resolves when the bytes come from the socket. */
export function received(socket: Socket, expected: Buffer | string): Promise<void> {
  return new Promise((resolve, reject) => {
    let tail = Buffer.alloc(0);
    const closed = () => reject(new Error('The connection was closed'));
    const look = (chunk: Buffer) => {
      tail = Buffer.concat([tail.subarray(-expected.length), chunk]);
      if (!tail.includes(expected)) return;
      socket.off('data', look).off('close', closed);
      resolve();
    };
    socket.on('data', look).on('close', closed);
  });
}

/** Sends the frames, and resolves when the other side has read them. */
export function sendFrames(socket: Socket, ...frames: Buffer[]): Promise<void> {
  const payload = Buffer.from('all read');
  socket.write(Buffer.concat([...frames, frame(PING, 0, 0, payload)]));
  return received(socket, frame(PING, ACK, 0, payload));
}
