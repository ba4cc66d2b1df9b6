/** The bus channel between two threads. Its packets share a port with the other messages, so that all of them stay in order. */
import type { MessagePort, Worker } from 'node:worker_threads';
import type { Channel } from '@grevy/protocol';

/**
 * Creates a bus channel to another thread.
 * @param port the message port inside a worker thread, or the `Worker` on the parent's side
 */
export function threadChannel(port: MessagePort | Worker): Channel {
  return {
    send: (bytes) => port.postMessage(bytes, [bytes.buffer as ArrayBuffer]),
    onBytes: (listener) => {
      port.on('message', (message: unknown) => {
        if (message instanceof Uint8Array) listener(message);
      });
    },
    onClosed: (listener) => {
      // The wrapper keeps the thread's exit code from being passed to the listener.
      port.once('close' in port ? 'close' : 'exit', () => listener());
    },
  };
}
