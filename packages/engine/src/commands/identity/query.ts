/**
 * IDENTITY_QUERY: returns the changes that a gateway's copy of the identity data lacks. The leader writes no record (ADR 145).
 */
import { identityEntry, NO_KEY, type IdentityEntry, type IdentityQueryValue } from '@grevy/protocol';
import { IDENTITY_PAGE_BYTES } from '../../limits.js';
import type { EngineState } from '../../state/engine-state.js';

/**
 * Returns the next page of changed identity entries, with the IDs of the deleted ones.
 * @param leadership an ID that is unique to the current leader. If the query was last answered by another leader, all entries are
 * sent again, because that leader may have used the same keys for other changes.
 */
export function queryIdentities(
  { identities }: EngineState,
  leadership: string,
  query: IdentityQueryValue,
): IdentityQueryValue {
  const { lastChangeKey, lastDeletionKey } = identities.summary;
  const prefix = `${leadership}/`;
  const generation = `${prefix}${lastDeletionKey}`;
  const deleted = query.generation.startsWith(prefix)
    ? identities.deletedAfter(Number(query.generation.slice(prefix.length)))
    : undefined;
  const entries: IdentityEntry[] = [];
  const page = { generation, entries, deletedIds: deleted ?? [] };
  let bytes = 0;
  for (const [key, entry] of identities.changedAfter(deleted === undefined ? NO_KEY : query.lastKey)) {
    entries.push(entry);
    bytes += identityEntry.measureSize(entry);
    if (bytes >= IDENTITY_PAGE_BYTES) return { ...page, lastKey: key, hasMore: true };
  }
  return { ...page, lastKey: lastChangeKey, hasMore: false };
}
