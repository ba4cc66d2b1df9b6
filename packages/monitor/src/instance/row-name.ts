/** Names the row of a loop in which an element instance runs. */
import type { InstanceFacts } from './instance-facts.js';

/** Returns a name such as "Row 2 of Payouts" for the innermost row, or undefined if the page has not loaded that row. */
export function rowNameOf(
  elementInstanceKey: string | null,
  { history, now }: InstanceFacts,
): string | undefined {
  const index = history.rows.findIndex(({ entry }) => entry.elementInstanceKey === elementInstanceKey);
  let depthOfChild = Infinity;
  // The scope of an element is the nearest entry before it that is less deep.
  for (const { entry, depth } of history.rows.slice(0, index + 1).toReversed()) {
    if (depth >= depthOfChild) continue;
    depthOfChild = depth;
    const counter = now.variables.find(
      ({ name, scopeKey }) => name === 'loopCounter' && scopeKey === entry.elementInstanceKey,
    );
    if (counter !== undefined) return `Row ${counter.value} of ${entry.elementName}`;
  }
  return undefined;
}
