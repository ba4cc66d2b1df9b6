/** Entry of the thread that answers questions: SQLite answers at once or not at all, so nobody else may wait for it. */
import { parentPort, workerData } from 'node:worker_threads';
import { QueryError } from '../query.js';
import { LongSearch } from '../storage/long-search.js';
import { Answers } from './answers.js';
import type { FromThread, ToThread } from './messages.js';

const port = parentPort;
if (port === null) throw new Error('This module is the entry of a worker thread.');

const answers = new Answers(String(workerData));
port.on('message', ({ id, request }: ToThread) => {
  let message: FromThread;
  try {
    message = { id, ok: true, answer: answers.to(request) };
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    message = { id, ok: false, error: kindOf(error), message: text };
  }
  port.postMessage(message);
});

function kindOf(error: unknown) {
  if (error instanceof LongSearch) return 'LongSearch';
  return error instanceof QueryError ? 'QueryError' : undefined;
}
