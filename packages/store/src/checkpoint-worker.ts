/**
 * The writer thread of the stores. It owns their write transactions, so that neither writing nor the wait for the disk stops the
 * thread that processes commands.
 *
 * Invariants:
 *  1. Requests are served in the order of their arrival, so the checkpoints of several stores take turns.
 *  2. An environment is open here only during a checkpoint, so a store can reopen or replace its file without this thread.
 *  3. An error ends only the checkpoint in which it occurs.
 */

import { ABORT } from 'lmdb';
import { parentPort, type MessagePort } from 'node:worker_threads';
import { messageOf } from '@grevy/protocol/message-of';
import { readHeader } from './checkpoint-header.js';
import { openEnvironment, type Environment } from './environment.js';
import { seedFreeList } from './free-list.js';
import { WriteTransaction } from './write-transaction.js';
import type { BeginRequest, ToWriterThread, WriterReply, WriterRequest } from './writer-protocol.js';

class CheckpointWorker {
  /** The open transactions, keyed by checkpoint ID. Each value is the function that handles that checkpoint's next request. */
  readonly #open = new Map<number, (request: WriterRequest) => void>();

  constructor(private readonly port: MessagePort) {}

  receive(message: ToWriterThread): void {
    if (message === 'exit') return this.port.close();
    const { checkpointId, request } = message;
    if (request.type === 'begin') void this.#serve(checkpointId, request);
    else this.#open.get(checkpointId)?.(request);
  }

  async #serve(checkpointId: number, begin: BeginRequest): Promise<void> {
    let environment: Environment | undefined;
    let reply: WriterReply;
    try {
      const opened = (environment = openEnvironment(begin.directory, begin.mapSizeBytes));
      seedFreeList(opened);
      // The transaction stays open until the promise is settled.
      const result = await opened.transactionSync(() => this.#write(checkpointId, opened, begin));
      reply = { type: result === ABORT ? 'aborted' : 'committed' };
    } catch (error) {
      reply = { type: 'failed', detail: messageOf(error) };
    }
    this.#open.delete(checkpointId);
    await environment?.close();
    Atomics.store(begin.closed, 0, 1);
    Atomics.notify(begin.closed, 0);
    this.port.postMessage({ checkpointId, reply });
  }

  /** Resolves to `ABORT` unless the checkpoint is to be committed. */
  #write(checkpointId: number, environment: Environment, begin: BeginRequest): Promise<unknown> {
    const transaction = new WriteTransaction(environment, readHeader(environment, begin.directory));
    if (begin.dropsIndexes) transaction.dropIndexes();
    return new Promise((resolve, reject: (error: unknown) => void) => {
      this.#open.set(checkpointId, (request) => {
        try {
          if (request.type === 'write') {
            transaction.write(request.table, request.changes);
            const reply: WriterReply = { type: 'written', byteCount: request.changes.byteLength };
            this.port.postMessage({ checkpointId, reply });
          } else if (request.type === 'commit') {
            resolve(transaction.finish(request.position, request.metadata));
          } else {
            resolve(ABORT);
          }
        } catch (error) {
          reject(error);
        }
      });
    });
  }
}

if (parentPort !== null) {
  const worker = new CheckpointWorker(parentPort);
  parentPort.on('message', (message: ToWriterThread) => worker.receive(message));
}
