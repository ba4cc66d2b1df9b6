/** A gateway's copy of the identity entries from partition 1, with the query that fetches the next changes (ADR 145). */
import type { IdentityData } from '@grevy/identity';
import {
  type IdentityEntity,
  type IdentityQueryValue,
  idOfEntity,
  type Key,
  NO_KEY,
  VALUE_TYPES,
} from '@grevy/protocol';
import { identityDataOf } from './identity-data.js';

type Entry = { readonly entity: IdentityEntity; readonly creationKey: Key };
type EntityType = IdentityEntity['type'];

/** One version of the identity data. Later changes of the copy leave it as it is. */
export interface IdentityVersion {
  readonly data: IdentityData;
  /** The key of the event that created each user, by the user's qualified ID. */
  readonly creationKeys: ReadonlyMap<string, Key>;
}

/** The lists that are made of the entities of each type. */
const LISTS: Readonly<Record<EntityType, readonly (keyof IdentityData)[]>> = {
  USER: ['users'],
  CONTAINER: ['groups', 'roles', 'tenants'],
  MAPPING_RULE: ['mappingRules'],
  MEMBERSHIP: ['memberships'],
  AUTHORIZATION: ['authorizations', 'roleAssignments'],
};

export class IdentityCopy {
  readonly #entries = new Map<EntityType, Map<string, Entry>>();
  /** The types whose entries have changed since `#version` was made. */
  readonly #changedTypes = new Set<EntityType>();
  #version: IdentityVersion = { data: identityDataOf([]), creationKeys: new Map() };
  #nextQuery = VALUE_TYPES.IDENTITY_QUERY.value.create({});

  get nextQuery(): IdentityQueryValue {
    return this.#nextQuery;
  }

  /** Whether nothing was ever stored: in a new cluster, or after a purge. */
  get isUnwritten(): boolean {
    return this.#nextQuery.lastKey === NO_KEY;
  }

  /** The same object until an entry changes. A new version shares its unchanged lists with the one before. */
  get version(): IdentityVersion {
    for (const type of this.#changedTypes) {
      const entries = [...(this.#entries.get(type)?.values() ?? [])].sort(
        (a, b) => a.creationKey - b.creationKey,
      );
      const changed = identityDataOf(entries.map(({ entity }) => entity));
      const { data, creationKeys } = this.#version;
      this.#version = {
        data: { ...data, ...Object.fromEntries(LISTS[type].map((list) => [list, changed[list]])) },
        creationKeys:
          type === 'USER'
            ? new Map(entries.map((each) => [idOfEntity(each.entity), each.creationKey]))
            : creationKeys,
      };
    }
    this.#changedTypes.clear();
    return this.#version;
  }

  has(id: string): boolean {
    return [...this.#entries.values()].some((entries) => entries.has(id));
  }

  /** Applies the result of `nextQuery`. */
  add({ generation, lastKey, entries, deletedIds }: IdentityQueryValue): void {
    const isReplaced = generation !== this.#nextQuery.generation && deletedIds.length === 0;
    for (const [type, ofType] of this.#entries) {
      const { size } = ofType;
      if (isReplaced) ofType.clear();
      for (const id of deletedIds) ofType.delete(id);
      if (ofType.size < size) this.#changedTypes.add(type);
    }
    for (const { entity, creationKey } of entries) {
      if (entity === null) continue;
      const ofType = this.#entries.get(entity.type) ?? new Map<string, Entry>();
      this.#entries.set(entity.type, ofType.set(idOfEntity(entity), { entity, creationKey }));
      this.#changedTypes.add(entity.type);
    }
    this.#nextQuery = { generation, lastKey, entries: [], hasMore: false, deletedIds: [] };
  }
}
