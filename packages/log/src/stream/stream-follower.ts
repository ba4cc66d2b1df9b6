/**
 * Follows a replicated log. A replica fetches new entries in batches from any replica of the stream, and announces them to the
 * other readers of the same log. On the leader, the writer announces them.
 */
import type { Timer } from '@grevy/protocol';
import type { StreamEntry } from '../entry-stream.js';
import { BEHIND_READ_MS, IDLE_READ_MS, REPEATED_FETCH_MS } from '../limits.js';
import { LogProgress } from '../log-progress.js';
import type { FollowedBatch, FollowOptions, LogCursor } from '../partition-log.js';
import type { Fetched, StreamAccess } from './stream-access.js';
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
  { pause }: FollowOptions,
): AsyncGenerator<FollowedBatch> {
  const chain = new StreamChain(access.partitionId, from);
  const tail = new StreamTail();
  const progress = new LogProgress();
  const wake = () => progress.advance();
  const hear = (entry: StreamEntry) => {
    tail.push(entry);
    wake();
  };
  if (pause === undefined) access.listeners.add(hear);
  for (const end of [signal, access.closed]) end.addEventListener('abort', wake);
  try {
    const start = await access.prove(from, () => !signal.aborted && !access.closed.aborted);
    if (typeof start === 'object') chain.refuseGap(start.entry);
    let hasPaused = false;
    while (!signal.aborted) {
      access.refuseClosed();
      const next = tail.take(chain.nextEntry);
      const { entries, isAtEnd }: Fetched =
        next === undefined
          ? await fetchUntil(signal, access, chain.nextEntry, hasPaused)
          : { entries: [next], isAtEnd: tail.last === next.entry };
      for (const entry of entries) {
        if (pause !== undefined) access.announce(entry);
        const batch = chain.accept(entry);
        if (batch !== undefined) yield batch;
        if (signal.aborted) return;
      }
      hasPaused = isAtEnd || entries.length === 0;
      const isBehind = tail.last >= chain.nextEntry;
      if (!hasPaused || (isBehind && entries.length > 0) || signal.aborted || access.closed.aborted) continue;
      const woken = progress.next();
      if (pause !== undefined) await Promise.race([pause(isAtEnd), woken]).finally(wake);
      else {
        const poll = access.runtime.after(isBehind ? BEHIND_READ_MS : IDLE_READ_MS, wake);
        await woken;
        poll.cancel();
      }
    }
  } finally {
    access.listeners.delete(hear);
    for (const end of [signal, access.closed]) end.removeEventListener('abort', wake);
  }
}

/**
 * Gives up a fetch when the signal aborts, so that a follower does not wait for a lost replica before it tries to lead.
 * @param isRepeated whether a fetch without a response is sent again, because NATS may have chosen the replica of a lost machine. The reads of
 * a long backlog are not, because each is large.
 */
function fetchUntil(
  signal: AbortSignal,
  access: StreamAccess,
  from: number,
  isRepeated: boolean,
): Promise<Fetched> {
  const { promise, resolve, reject } = Promise.withResolvers<Fetched>();
  const giveUp = () => resolve({ entries: [], isAtEnd: false });
  let repetition: Timer | undefined;
  const onEntry = () => repetition?.cancel();
  const send = () => {
    access.fetch(from, { suspectsLoss: repetition !== undefined, onEntry }).then(resolve, reject);
    if (isRepeated) repetition = access.runtime.after(REPEATED_FETCH_MS, send);
  };
  signal.addEventListener('abort', giveUp);
  send();
  return promise.finally(() => {
    repetition?.cancel();
    signal.removeEventListener('abort', giveUp);
  });
}
