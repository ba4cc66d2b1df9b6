/** Corrects faults of kafkajs 2.2.4 at run time, because a patched file would not reach those who install this package. */
import { createRequire } from 'node:module';
import type { Duplex } from 'node:stream';

interface RequestQueue {
  readonly pending: readonly unknown[];
  scheduleCheckPendingRequests: (this: RequestQueue) => void;
}

interface Connection {
  readonly socket: Duplex;
  processData: (this: Connection, data: Buffer) => void;
}

const ARRAY_READERS = ['readArray', 'readArrayAsync', 'readVarIntArray', 'readUVarIntArray'] as const;

type ReadArray = (this: Decoder, readItem: (decoder: Decoder) => unknown) => unknown;

interface Decoder extends Record<(typeof ARRAY_READERS)[number], ReadArray> {
  readonly buffer: Buffer;
}

interface Prototypes {
  readonly 'network/requestQueue/index': RequestQueue;
  readonly 'network/connection': Connection;
  readonly 'protocol/decoder': Decoder;
}

const corrected = new WeakSet<RequestQueue>();

/**
 * Applies the corrections to kafkajs.
 * @param importer the URL of the module that imports kafkajs, because two packages may each have a copy
 */
export function correctKafkaJs(importer: string): void {
  const prototypeOf = <File extends keyof Prototypes>(file: File) =>
    (createRequire(importer)(`kafkajs/src/${file}.js`) as { readonly prototype: Prototypes[File] }).prototype;
  const queue = prototypeOf('network/requestQueue/index');
  if (corrected.has(queue)) return;
  corrected.add(queue);
  stopIdleTimer(queue);
  closeOnMalformedFrame(prototypeOf('network/connection'));
  limitArrays(prototypeOf('protocol/decoder'));
}

/**
 * Stops the request queue's timer while it is idle. It would otherwise fire every millisecond on each connection
 * (tulios/kafkajs#1704).
 */
function stopIdleTimer(prototype: RequestQueue): void {
  const schedule = prototype.scheduleCheckPendingRequests;
  // No timer is needed while no request is pending, because the queue calls this method again whenever it adds a request.
  prototype.scheduleCheckPendingRequests = function () {
    if (this.pending.length > 0) schedule.call(this);
  };
}

/**
 * Closes the connection on a malformed frame. The library parses frames in a socket listener, where an exception would crash the
 * process.
 */
function closeOnMalformedFrame(prototype: Connection): void {
  const { processData } = prototype;
  prototype.processData = function (data) {
    try {
      processData.call(this, data);
    } catch (cause) {
      this.socket.destroy(new Error("The response is not in Kafka's protocol", { cause }));
    }
  };
}

/**
 * Limits the length of decoded arrays. The decoder reads zeros past the end of its buffer, so a wrong item count would fill the
 * heap.
 */
function limitArrays(prototype: Decoder): void {
  for (const name of ARRAY_READERS) {
    const readArray = prototype[name];
    prototype[name] = function (readItem) {
      let items = 0;
      return readArray.call(this, (decoder) => {
        if (++items > this.buffer.length) throw new Error('The response announces more items than it has');
        return readItem(decoder);
      });
    };
  }
}
