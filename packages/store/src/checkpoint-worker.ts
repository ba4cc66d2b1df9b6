/**
 * A writer thread of the stores. It owns their write transactions, so that neither writing nor the wait for the disk stops the
 * thread that processes commands.
 *
 * Invariants:
 *  1. The thread writes one checkpoint at a time, so a disk that hangs holds up no other checkpoint.
 *  2. An environment is open here only during a checkpoint, so a store can reopen or replace its file without this thread.
 *  3. An error ends only the checkpoint in which it occurs.
 */

import { ABORT } from 'lmdb';
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { parentPort, type MessagePort } from 'node:worker_threads';
import { messageOf } from '@grevy/protocol/message-of';
import { readHeader } from './checkpoint-header.js';
import { recordDataSize } from './data-file.js';
import { DATA_FILE, openEnvironment, type Environment } from './environment.js';
import { seedFreeList } from './free-list.js';
import { WriteTransaction } from './write-transaction.js';
import { delayingExit, onProcessExit } from './writer-exit.js';
import type { BeginRequest, WriterReply, WriterRequest } from './writer-protocol.js';

class CheckpointWorker {
  /** Handles the next request of the open transaction, if there is one. */
  #open: ((request: WriterRequest) => void) | undefined;

  constructor(private readonly port: MessagePort) {}

  receive(request: WriterRequest | 'exit'): void {
    if (request === 'exit') this.port.close();
    else if (request.type === 'begin') void this.#begin(request);
    else this.#open?.(request);
  }

  /** The reply comes last, because the thread that receives it may end, and stop this thread with it. */
  async #begin(request: BeginRequest): Promise<void> {
    const reply = await delayingExit(() => this.#serve(request));
    if (reply !== undefined) this.port.postMessage(reply);
  }

  async #serve(begin: BeginRequest): Promise<WriterReply> {
    let environment: Environment | undefined;
    let reply: WriterReply;
    try {
      // lmdb opens its files under a lock that all threads of the process share. If the file system accepts no writes, this
      // call makes the thread wait before it has taken that lock.
      closeSync(openSync(join(begin.directory, DATA_FILE), 'a'));
      const opened = (environment = openEnvironment(begin.directory, begin.mapSizeBytes));
      seedFreeList(opened);
      // The transaction stays open until the promise is settled.
      const result = await opened.transactionSync(() => this.#write(opened, begin));
      if (result !== ABORT) recordDataSize(begin.directory);
      reply = { type: result === ABORT ? 'aborted' : 'committed' };
    } catch (error) {
      reply = { type: 'failed', detail: messageOf(error) };
    }
    this.#open = undefined;
    await environment?.close();
    Atomics.store(begin.closed, 0, 1);
    Atomics.notify(begin.closed, 0);
    return reply;
  }

  /** Resolves to `ABORT` unless the checkpoint is to be committed. */
  #write(environment: Environment, begin: BeginRequest): Promise<unknown> {
    const transaction = new WriteTransaction(environment, readHeader(environment, begin.directory));
    if (begin.dropsIndexes) transaction.dropIndexes();
    return new Promise((resolve, reject: (error: unknown) => void) => {
      this.#open = (request) => {
        try {
          if (request.type === 'write') {
            transaction.write(request.table, request.changes);
            const reply: WriterReply = { type: 'written', byteCount: request.changes.byteLength };
            this.port.postMessage(reply);
          } else if (request.type === 'commit') {
            resolve(transaction.finish(request.position, request.metadata));
          } else {
            resolve(ABORT);
          }
        } catch (error) {
          reject(error);
        }
      };
    });
  }
}

if (parentPort !== null) {
  const worker = new CheckpointWorker(parentPort);
  parentPort.on('message', (request: WriterRequest | 'exit') => worker.receive(request));
  onProcessExit(() => worker.receive({ type: 'abort' }));
}
