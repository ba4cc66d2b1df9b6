/**
 * IDENTITY_QUERY: returns the changes that a gateway's copy of the identity data lacks. The leader writes no record (ADR 145).
 */
import { identityEntry, NO_KEY, type IdentityEntry, type IdentityQueryValue } from '@grevy/protocol';
import { IDENTITY_PAGE_BYTES } from '../../limits.js';
import type { EngineState } from '../../state/engine-state.js';

/**
 * Returns the next page of changed identity entries.
 * @param leadership an ID that is unique to the current leader. If the query was last answered by another leader, all entries are
 * sent again, because that leader may have used the same keys for other changes.
 */
export function queryIdentities(
  { identities }: EngineState,
  leadership: string,
  query: IdentityQueryValue,
): IdentityQueryValue {
  const { lastChangeKey, lastDeletionKey } = identities.summary;
  const generation = `${leadership}/${lastDeletionKey}`;
  const entries: IdentityEntry[] = [];
  let bytes = 0;
  for (const [key, entry] of identities.changedAfter(
    query.generation === generation ? query.lastKey : NO_KEY,
  )) {
    entries.push(entry);
    bytes += identityEntry.measureSize(entry);
    if (bytes >= IDENTITY_PAGE_BYTES) return { generation, lastKey: key, entries, hasMore: true };
  }
  return { generation, lastKey: lastChangeKey, entries, hasMore: false };
}
