/** Groups a page's due queries into rounds that start at the same moment, so that they can be batched into one request. */

/** The minimum time between two rounds. Change events arrive less often than this, so it does not delay them. */
const ROUND_MS = 400;

const due = new Set<() => void>();
let isPlanned = false;
let lastRoundMs = -Infinity;

/** Schedules `ask` for the next round of requests to the server, and returns a function that cancels the call. */
export function askNextRound(ask: () => void): () => void {
  due.add(ask);
  if (!isPlanned) setTimeout(begin, Math.max(0, lastRoundMs + ROUND_MS - performance.now()));
  isPlanned = true;
  return () => due.delete(ask);
}

function begin(): void {
  isPlanned = false;
  if (due.size === 0) return;
  lastRoundMs = performance.now();
  const asked = [...due];
  due.clear();
  for (const ask of asked) ask();
}
