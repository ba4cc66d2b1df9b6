/** Queries of a page that are due are asked at the same moment: then they go to the server with one request. */

/** Least time between two such moments. Events come more seldom, so they need not wait for it. */
const ROUND_MS = 400;

const due = new Set<() => void>();
let isPlanned = false;
let lastRoundMs = -Infinity;

/** Returns what takes it back. */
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
