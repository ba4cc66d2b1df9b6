/** A long poll that ends without jobs when the access of its caller changes. The worker's next poll is checked anew. */
import type { AccessLifetime } from '../caller.js';
import type { LongPolling } from './long-polling.js';
import type { Poll, PollClient } from './poll.js';

/** Serves a poll, and ends it if the caller's access changes. Returns the function to call when the client disconnects. */
export function serveUntilAccessChanges(
  longPolling: LongPolling,
  { onAccessChange }: AccessLifetime,
  poll: Poll,
): () => void {
  if (onAccessChange === undefined) return longPolling.serve(poll);
  const { request, client } = poll;
  let hasEnded = false;
  const end = (answer: () => void): void => {
    if (hasEnded) return;
    hasEnded = true;
    stopWatching();
    answer();
  };
  const watched: PollClient = {
    // Once the poll has ended, its client counts as disconnected. Jobs whose activation is still in flight are then yielded
    // instead of sent.
    get gone() {
      return hasEnded || client.gone;
    },
    send: (jobs) => client.send(jobs),
    complete: () => end(() => client.complete()),
    fail: (error) => end(() => client.fail(error)),
  };
  const stopWatching = onAccessChange(() => {
    watched.complete();
    leave();
  });
  const leave = longPolling.serve({ request, client: watched });
  return leave;
}
