/** Users, groups, roles, tenants, mapping rules, memberships and authorizations (spec 32 §6). Only partition 1 has any. */
import { ADMIN_ROLE_ID } from '@grevy/identity';
import {
  identityEntry,
  idOfEntity,
  isKey,
  NO_KEY,
  qualifiedId,
  subjectOfAuthorization,
  type IdentityEntity,
  type IdentityEntry,
  type Key,
} from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { MAX_RECENT_IDENTITY_DELETIONS } from '../limits.js';
import { entityCodec } from './entity-codec.js';
import { GroupIndex } from './table/group-index.js';
import type { SingleRow } from './table/single-row.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

const summary = object((field) => ({
  lastChangeKey: field.key(NO_KEY),
  lastDeletionKey: field.key(NO_KEY),
  /** Whether the role `admin` has ever had a member. */
  hasHadAdministrator: field.boolean(false),
  /** Whether those who have a predefined ("ready") role have received the permissions that feature level 5 added to that role. */
  areReadyRolesUpgraded: field.boolean(false),
}));
type Summary = Infer<typeof summary>;

const UNCHANGED = summary.create({});
const ALL = 'all';

export class Identities {
  readonly #all = indexBy(() => ALL);
  readonly #byId = indexBy(idOfEntity);
  readonly #bySubject = indexBy(subjectOf);
  readonly #byOwner = indexBy(ownerOf);
  readonly #byContainer = indexBy(({ type, value }) =>
    type === 'MEMBERSHIP' ? qualifiedId(value.containerType, value.containerId) : undefined,
  );
  /** The identity entries, by the key of the event that last changed them. */
  readonly #entries: Table<IdentityEntry>;
  readonly #summary: SingleRow<Summary>;
  /**
   * The latest deletions by their keys, which spare gateways a new copy. They are a cache and no state. Each names its predecessor,
   * so one that was rolled back cannot be reached from the summary.
   */
  readonly #recentDeletions = new Map<Key, { readonly previousKey: Key; readonly ids: readonly string[] }>();
  #recentIdCount = 0;

  constructor(tables: TableSet) {
    this.#entries = tables.table('identity-entries', entityCodec(identityEntry), [
      this.#all,
      this.#byId,
      this.#bySubject,
      this.#byOwner,
      this.#byContainer,
    ]);
    this.#summary = tables.singleRow('identity-summary', entityCodec(summary), UNCHANGED);
  }

  get summary(): Summary {
    return this.#summary.value;
  }

  get size(): number {
    return this.#entries.size;
  }

  /**
   * Returns an entity by its id.
   * @param id an id from `idOfEntity` or `qualifiedId`
   */
  get(id: string): IdentityEntity | undefined {
    return this.#entityAt(this.#byId.first(id));
  }

  /**
   * Returns the stored mapping rule with the same claim and value, or the stored authorization with the same owner and resource.
   */
  withSameSubject(entity: IdentityEntity): IdentityEntity | undefined {
    const subject = subjectOf(entity);
    return subject === undefined ? undefined : this.#entityAt(this.#bySubject.first(subject));
  }

  /**
   * Returns the memberships, authorizations and predefined roles of a user, group or other owner, in the order of their last
   * changes.
   */
  ownedBy(id: string): readonly IdentityEntity[] {
    return [...this.#byOwner.keysOf(id)].sort((a, b) => a - b).flatMap((key) => this.#entityAt(key) ?? []);
  }

  /** Yields the identity entries that were changed after the event with the key `lastKey`, oldest first. */
  *changedAfter(lastKey: Key): Generator<readonly [Key, IdentityEntry]> {
    for (const key of this.#all.keysOf(ALL, lastKey + 1))
      if (isKey(key)) yield [key, this.#entries.getOrThrow(key)];
  }

  /** Returns the IDs of the entries that were deleted after the deletion with this key, or undefined if not all are known. */
  deletedAfter(deletionKey: number): readonly string[] | undefined {
    const ids: string[] = [];
    for (let key = this.summary.lastDeletionKey; key !== deletionKey;) {
      const deletion = this.#recentDeletions.get(key);
      if (deletion === undefined || deletion.previousKey >= key) return undefined;
      ids.push(...deletion.ids);
      key = deletion.previousKey;
    }
    return ids;
  }

  put(changeKey: Key, entity: IdentityEntity): void {
    const previousKey = this.#byId.first(idOfEntity(entity));
    const creationKey =
      previousKey === undefined ? changeKey : this.#entries.getOrThrow(previousKey).creationKey;
    if (previousKey !== undefined) this.#entries.delete(previousKey);
    this.#entries.put(changeKey, { entity, creationKey });
    this.#summary.put({
      ...this.summary,
      lastChangeKey: changeKey,
      hasHadAdministrator: this.summary.hasHadAdministrator || isAdministrator(entity),
    });
  }

  /** Deletes an entity with its memberships and authorizations, which a new entity with the same name would otherwise inherit. */
  delete(changeKey: Key, id: string): void {
    const keys = [this.#byId, this.#byOwner, this.#byContainer].flatMap((index) => [...index.keysOf(id)]);
    const ids = [...new Set([id, ...keys.flatMap((key) => this.#entityAt(key) ?? []).map(idOfEntity)])];
    this.#recentDeletions.set(changeKey, { previousKey: this.summary.lastDeletionKey, ids });
    this.#recentIdCount += ids.length;
    if (this.#recentIdCount > MAX_RECENT_IDENTITY_DELETIONS) this.#forgetDeletions();
    for (const key of keys) this.#entries.delete(key);
    this.#summary.update({ lastChangeKey: changeKey, lastDeletionKey: changeKey });
  }

  markReadyRolesUpgraded(): void {
    this.#summary.update({ areReadyRolesUpgraded: true });
  }

  /**
   * Records that a purge has deleted all identity data. Each gateway then replaces its copy of that data completely.
   */
  markPurged(purgeKey: Key): void {
    this.#summary.put({ ...UNCHANGED, lastDeletionKey: purgeKey });
    this.#forgetDeletions();
  }

  #forgetDeletions(): void {
    this.#recentDeletions.clear();
    this.#recentIdCount = 0;
  }

  #entityAt(key: number | undefined): IdentityEntity | undefined {
    return key === undefined ? undefined : (this.#entries.getOrThrow(key).entity ?? undefined);
  }
}

function indexBy(groupOf: (entity: IdentityEntity) => string | undefined): GroupIndex<IdentityEntry, string> {
  return new GroupIndex(({ entity }) => (entity === null ? undefined : groupOf(entity)));
}

/** Returns the identity that must be unique among mapping rules (claim and value) or authorizations (owner and resource). */
export function subjectOf({ type, value }: IdentityEntity): string | undefined {
  if (type === 'MAPPING_RULE') return JSON.stringify([value.claimName, value.claimValue]);
  return type === 'AUTHORIZATION' ? subjectOfAuthorization(value) : undefined;
}

function ownerOf({ type, value }: IdentityEntity): string | undefined {
  if (type === 'MEMBERSHIP') return qualifiedId(value.memberType, value.memberId);
  return type === 'AUTHORIZATION' ? qualifiedId(value.ownerType, value.ownerId) : undefined;
}

function isAdministrator({ type, value }: IdentityEntity): boolean {
  return type === 'MEMBERSHIP' && value.containerType === 'ROLE' && value.containerId === ADMIN_ROLE_ID;
}
