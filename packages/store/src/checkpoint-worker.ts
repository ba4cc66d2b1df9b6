/**
 * The writing thread of a store. It owns the write transaction, so that neither writing nor the wait for the
 * disk stops the thread that processes commands.
 *
 * A transaction of LMDB is one synchronous call here: the thread takes requests inside it, and sleeps while
 * there are none.
 */

import { ABORT } from 'lmdb';
import { parentPort, receiveMessageOnPort, workerData, type MessagePort } from 'node:worker_threads';
import { messageOf } from '@grevy/protocol/message-of';
import { readHeader } from './checkpoint-header.js';
import { openEnvironment, type Environment } from './environment.js';
import { seedFreeList } from './free-list.js';
import { WriteTransaction } from './write-transaction.js';
import type { WriterReply, WriterRequest, WriterSetup } from './writer-protocol.js';

class CheckpointWorker {
  readonly #port: MessagePort;
  readonly #directory: string;
  readonly #sent: Int32Array;
  readonly #closed: Int32Array;
  readonly #environment: Environment;
  #taken = 0;
  #isSeeded = false;

  constructor(port: MessagePort, setup: WriterSetup) {
    this.#port = port;
    this.#directory = setup.directory;
    this.#sent = setup.sent;
    this.#closed = setup.closed;
    this.#environment = openEnvironment(setup.directory, setup.mapSizeBytes);
  }

  /** Serves until it is told to close, or a checkpoint fails. */
  async run(): Promise<void> {
    let last: WriterReply | undefined;
    for (let request = this.#next(); request.type !== 'close'; request = this.#next()) {
      if (request.type !== 'begin') continue;
      const reply = this.#serveCheckpoint(request.dropsIndexes);
      if (reply.type === 'failed') {
        last = reply;
        break;
      }
      this.#reply(reply);
    }
    await this.#environment.close();
    Atomics.store(this.#closed, 0, 1);
    Atomics.notify(this.#closed, 0);
    if (last !== undefined) this.#reply(last);
    this.#port.close();
  }

  #serveCheckpoint(dropsIndexes: boolean): WriterReply {
    let reply: WriterReply = { type: 'aborted' };
    try {
      if (!this.#isSeeded) seedFreeList(this.#environment);
      this.#isSeeded = true;
      this.#environment.transactionSync(() => {
        if (this.#writeCheckpoint(dropsIndexes)) {
          reply = { type: 'committed' };
          return undefined;
        }
        return ABORT;
      });
    } catch (error) {
      reply = { type: 'failed', detail: messageOf(error) };
    }
    return reply;
  }

  /** Returns whether the checkpoint is to be committed. */
  #writeCheckpoint(dropsIndexes: boolean): boolean {
    const previous = readHeader(this.#environment, this.#directory);
    const transaction = new WriteTransaction(this.#environment, previous);
    if (dropsIndexes) transaction.dropIndexes();
    for (;;) {
      const request = this.#next();
      if (request.type === 'write') {
        transaction.write(request.table, request.changes);
        this.#reply({ type: 'written', byteCount: request.changes.byteLength });
      } else if (request.type === 'commit') {
        transaction.finish(request.position, request.metadata);
        return true;
      } else {
        return false;
      }
    }
  }

  #next(): WriterRequest {
    for (;;) {
      const received: { message: WriterRequest } | undefined = receiveMessageOnPort(this.#port);
      if (received !== undefined) {
        this.#taken = (this.#taken + 1) | 0;
        return received.message;
      }
      Atomics.wait(this.#sent, 0, this.#taken);
    }
  }

  #reply(reply: WriterReply): void {
    this.#port.postMessage(reply);
  }
}

if (parentPort !== null) {
  const setup = workerData as WriterSetup;
  await new CheckpointWorker(parentPort, setup).run();
}
