/** Entry of the thread that answers queries: SQLite answers at once or not at all, so nobody else may wait for it. */
import { parentPort, workerData } from 'node:worker_threads';
import { messageOf } from '@grevy/protocol/message-of';
import { QueryError } from '../query.js';
import { LongSearch } from '../storage/long-search.js';
import { exceedsStatementLimit, isStorageFailure } from '../storage/storage-failure.js';
import { RequestHandler } from './request-handler.js';
import type { FromThread, ToThread } from './messages.js';

const port = parentPort;
if (port === null) throw new Error('This module is the entry of a worker thread.');

const results = new RequestHandler(String(workerData));
port.on('message', ({ id, request }: ToThread) => {
  let message: FromThread;
  try {
    message = { id, ok: true, answer: results.to(request) };
  } catch (error) {
    message = { id, ok: false, ...failureOf(error) };
  }
  port.postMessage(message);
});

function failureOf(error: unknown): Pick<Extract<FromThread, { ok: false }>, 'error' | 'message'> {
  const message = messageOf(error);
  if (error instanceof LongSearch) return { error: 'LongSearch', message };
  if (error instanceof QueryError) return { error: 'QueryError', message };
  if (exceedsStatementLimit(error)) {
    const advice = 'The search has too many values or conditions; divide it into several';
    return { error: 'QueryError', message: `${advice} (a limit of SQLite: ${message}).` };
  }
  return { error: isStorageFailure(error) ? 'StorageFailure' : undefined, message };
}
