/** The column `tokens` of a scope is a JSON object with the number of tokens at joins by the id of their flow, or null if none waits. */

export function waitingTokens(tokens: string | null): ReadonlyMap<number, number> {
  if (tokens === null) return new Map();
  const counts = JSON.parse(tokens) as Record<string, number>;
  return new Map(Object.entries(counts).map(([flow, count]) => [Number(flow), count]));
}

/** Serializes the waiting tokens for the column `tokens`. */
export function textOf(tokens: ReadonlyMap<number, number>): string | null {
  return tokens.size === 0 ? null : JSON.stringify(Object.fromEntries(tokens));
}
