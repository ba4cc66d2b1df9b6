/** Follows a replicated log. New entries come from the stream's announcements, and missed entries are read from any replica. */
import { afterAligned } from '@grevy/runtime';
import type { StreamEntry } from '../entry-stream.js';
import { BEHIND_READ_MS, IDLE_READ_MS } from '../limits.js';
import { LogProgress } from '../log-progress.js';
import type { FollowedBatch, FollowOptions, LogCursor } from '../partition-log.js';
import type { StreamAccess } from './stream-access.js';
import { StreamChain } from './stream-chain.js';
import { StreamTail } from './stream-tail.js';

/**
 * Yields the batches after a cursor, and then waits for new batches until the signal aborts.
 * @throws {LogError} TRIMMED, CORRUPT, LOST, NEWER_FORMAT, CLOSED
 */
export async function* followStream(
  access: StreamAccess,
  from: LogCursor,
  signal: AbortSignal,
  { isAtEnd, pause }: FollowOptions,
): AsyncGenerator<FollowedBatch> {
  const chain = new StreamChain(access.partitionId, from);
  const tail = new StreamTail();
  const progress = new LogProgress();
  const stop = access.announcements.listen((entry) => {
    tail.push(entry);
    progress.advance();
  });
  const wake = () => progress.advance();
  for (const end of [signal, access.closed]) end.addEventListener('abort', wake);
  try {
    const start = await access.prove(from, () => !signal.aborted && !access.closed.aborted);
    if (typeof start === 'object') chain.refuseGap(start.entry);
    while (!signal.aborted) {
      access.refuseClosed();
      const next = tail.take(chain.nextEntry);
      const entries = next === undefined ? await readUntil(signal, access, chain.nextEntry) : [next];
      for (const entry of entries) {
        const batch = chain.accept(entry);
        if (batch !== undefined) yield batch;
        if (signal.aborted) return;
      }
      if (pause !== undefined && next !== undefined && tail.last < chain.nextEntry) await pause();
      // Whether this follower has read the last entry that the stream has announced. If so, it waits for the next announcement,
      // and also polls in case that announcement gets lost.
      const isLevel = next !== undefined && tail.last < chain.nextEntry;
      if ((entries.length > 0 && !isLevel) || signal.aborted || access.closed.aborted) continue;
      if (tail.last >= chain.nextEntry) await waitForProgress(access, progress, BEHIND_READ_MS);
      else await waitForProgress(access, progress, IDLE_READ_MS, isAtEnd);
    }
  } finally {
    stop();
    for (const end of [signal, access.closed]) end.removeEventListener('abort', wake);
  }
}

/** Gives up a read when the signal aborts, so that a follower does not wait for a lost replica before it tries to lead. */
function readUntil(signal: AbortSignal, access: StreamAccess, from: number): Promise<readonly StreamEntry[]> {
  const { promise, resolve, reject } = Promise.withResolvers<readonly StreamEntry[]>();
  const giveUp = () => resolve([]);
  signal.addEventListener('abort', giveUp);
  access.read(from).then(resolve, reject);
  return promise.finally(() => signal.removeEventListener('abort', giveUp));
}

async function waitForProgress(
  { runtime }: StreamAccess,
  progress: LogProgress,
  pollMs: number,
  skipsPoll = () => false,
): Promise<void> {
  const poll = (): void => {
    if (skipsPoll()) timer = afterAligned(runtime, pollMs, poll);
    else progress.advance();
  };
  let timer = runtime.after(pollMs, poll);
  await progress.next();
  timer.cancel();
}
