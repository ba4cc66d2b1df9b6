/** A gateway's copy of the identity entries from partition 1, with the query that fetches the next entries (ADR 145). */
import {
  type IdentityEntity,
  type IdentityEntry,
  type IdentityQueryValue,
  idOfEntity,
  type Key,
  NO_KEY,
  VALUE_TYPES,
} from '@grevy/protocol';

export class IdentityCopy {
  readonly #entries = new Map<string, IdentityEntry>();
  #nextQuery = VALUE_TYPES.IDENTITY_QUERY.value.create({});

  get nextQuery(): IdentityQueryValue {
    return this.#nextQuery;
  }

  /** A string that changes whenever the entries change. */
  get version(): string {
    return `${this.#nextQuery.generation}/${this.#nextQuery.lastKey}`;
  }

  /** Whether nothing was ever stored: in a new cluster, or after a purge. */
  get isUnwritten(): boolean {
    return this.#nextQuery.lastKey === NO_KEY;
  }

  /** The stored entities, in the order of their creation. */
  get entities(): readonly IdentityEntity[] {
    return [...this.#entries.values()]
      .sort((a, b) => a.creationKey - b.creationKey)
      .flatMap(({ entity }) => entity ?? []);
  }

  /** The creation key of each entity, by entity id. */
  get creationKeys(): ReadonlyMap<string, Key> {
    return new Map([...this.#entries].map(([id, { creationKey }]) => [id, creationKey]));
  }

  has(id: string): boolean {
    return this.#entries.has(id);
  }

  add({ generation, lastKey, entries }: IdentityQueryValue): void {
    if (generation !== this.#nextQuery.generation) this.#entries.clear();
    for (const entry of entries)
      if (entry.entity !== null) this.#entries.set(idOfEntity(entry.entity), entry);
    this.#nextQuery = { generation, lastKey, entries: [], hasMore: false };
  }
}
