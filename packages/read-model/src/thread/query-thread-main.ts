/** Entry of a thread that answers queries. Callers take turns, and a query ends at its deadline, after its time slice or when it is canceled (ADR 273). */
import { parentPort, receiveMessageOnPort, workerData } from 'node:worker_threads';
import { FULL_ACCESS, ownerOf } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import { FairQueue } from '@grevy/runtime/fair-queue';
import { MAX_CONNECTION_INPUT_LENGTH, MAX_QUICK_STATEMENT_LENGTH } from '../limits.js';
import { QueryError, QueryLimitError } from '../query.js';
import { resultCounter } from '../result-size.js';
import { type InterruptionCheck, interruptibly } from '../storage/interruption.js';
import { beginQuery, isScanning, LongSearch } from '../storage/long-search.js';
import { openForReading } from '../storage/open-database.js';
import { isStorageFailure } from '../storage/storage-failure.js';
import { RequestHandler } from './request-handler.js';
import {
  type FromThread,
  sharedClockMs,
  type ThreadData,
  type ThreadQuery,
  type ThreadRequest,
  type ToThread,
} from './messages.js';

if (parentPort === null) throw new Error('This module is the entry of a worker thread.');
const port = parentPort;

const { timeSliceMs, scanSliceMs, runningId } = workerData as ThreadData;
const waiting = new FairQueue<ThreadQuery>();
/**
 * The waiting and running queries, by ID. A canceled query is removed from this map at once. It stays in the queue, and is
 * skipped when its turn comes.
 */
const wanted = new Map<number, ThreadQuery>();
/** The number of waiting queries by `groupId`, without the canceled ones. */
const waitingParts = new Map<number, number>();
/** The request handler of each file. */
const handlers = new Map<string, RequestHandler>();
let inputLength = 0;
let isClosing = false;

port.on('message', (message: ToThread) => {
  accept(message);
  for (let query = nextQuery(); query !== undefined; query = nextQuery()) {
    if (!wanted.has(query.id)) continue;
    countWaiting(query, -1);
    Atomics.store(runningId, 0, query.id);
    port.postMessage(responseTo(query));
    wanted.delete(query.id);
    Atomics.store(runningId, 0, 0);
    if (inputLength > MAX_CONNECTION_INPUT_LENGTH) {
      for (const handler of handlers.values()) handler.disconnect();
      inputLength = 0;
    }
  }
  if (isClosing) port.close();
});

function nextQuery(): ThreadQuery | undefined {
  acceptArrived();
  return isClosing ? undefined : waiting.take();
}

function accept(message: ToThread): void {
  if (message === 'close') {
    isClosing = true;
  } else if ('canceledId' in message) {
    const query = wanted.get(message.canceledId);
    if (query !== undefined && query.id !== Atomics.load(runningId, 0)) countWaiting(query, -1);
    wanted.delete(message.canceledId);
  } else {
    wanted.set(message.id, message);
    waiting.add(turnOf(message.request), message);
    countWaiting(message, 1);
  }
}

function countWaiting({ groupId }: ThreadQuery, change: number): void {
  const count = (waitingParts.get(groupId) ?? 0) + change;
  if (count === 0) waitingParts.delete(groupId);
  else waitingParts.set(groupId, count);
}

function handlerOf(file: string): RequestHandler {
  const open = () => openForReading(file, (length) => (inputLength += length));
  return handlers.getOrInsertComputed(file, () => new RequestHandler(file, open));
}

function acceptArrived(): void {
  for (let next; (next = receiveMessageOnPort(port)) !== undefined;) accept(next.message as ToThread);
}

/**
 * Returns the keys for fair queuing: first the caller, then the kind of query. The second key matters without authentication,
 * when all clients count as one caller.
 */
function turnOf(request: ThreadRequest): readonly string[] {
  if (request.kind === 'long') return turnOf(request.request);
  if (!('access' in request)) return [...ownerOf(FULL_ACCESS), request.kind];
  return [
    ...ownerOf(request.access),
    request.kind === 'ask' ? request.name : `${request.kind} ${request.entity}`,
  ];
}

function responseTo(query: ThreadQuery): FromThread {
  const { id, file, request } = query;
  beginQuery();
  try {
    const answer = interruptibly(interruptionCheckOf(query), () => handlerOf(file).to(request));
    return { id, ok: true, answer: resultCounter()(answer) };
  } catch (error) {
    return { id, ok: false, ...failureOf(error) };
  }
}

function interruptionCheckOf({ id, groupId, request, deadlineMs }: ThreadQuery): InterruptionCheck {
  const isQuick = request.kind !== 'long' && request.kind !== 'count';
  const startedMs = sharedClockMs();
  let checkedMs = startedMs;
  return (statementLength) => {
    const nowMs = sharedClockMs();
    if (nowMs > deadlineMs) throw new QueryLimitError('DEADLINE_EXCEEDED');
    if (isQuick && statementLength > MAX_QUICK_STATEMENT_LENGTH)
      throw new LongSearch('The statement is long');
    // The port is polled at most once per millisecond, because polling takes longer than reading a row.
    if (nowMs - checkedMs < 1) return;
    checkedMs = nowMs;
    acceptArrived();
    if (isClosing) throw new Error('The thread is closing');
    if (!wanted.has(id)) throw new QueryLimitError('CANCELLED');
    const othersWait = waitingParts.size > Number(waitingParts.has(groupId));
    if (othersWait && nowMs - startedMs > (isScanning() ? scanSliceMs : timeSliceMs))
      throw new LongSearch('Other queries are waiting');
  };
}

function failureOf(error: unknown): Pick<Extract<FromThread, { ok: false }>, 'error' | 'message'> {
  const message = messageOf(error);
  if (error instanceof LongSearch) return { error: isScanning() ? 'Scan' : 'LongSearch', message };
  if (error instanceof QueryLimitError)
    return { error: error.status === 'CANCELLED' ? 'Canceled' : 'Deadline', message };
  if (error instanceof QueryError) return { error: 'QueryError', message };
  return { error: isStorageFailure(error) ? 'StorageFailure' : undefined, message };
}
