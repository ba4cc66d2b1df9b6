/**
 * Reads and writes the column `tokens` of a scope, which holds the tokens that wait at joining gateways. It is a JSON object that
 * maps each sequence flow's id to its number of tokens, or null if no token waits.
 */

export function waitingTokens(tokens: string | null): ReadonlyMap<number, number> {
  if (tokens === null) return new Map();
  const counts = JSON.parse(tokens) as Record<string, number>;
  return new Map(Object.entries(counts).map(([flow, count]) => [Number(flow), count]));
}

/** Serializes the waiting tokens for the column `tokens`. */
export function textOf(tokens: ReadonlyMap<number, number>): string | null {
  return tokens.size === 0 ? null : JSON.stringify(Object.fromEntries(tokens));
}
