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
import { entityCodec } from './entity-codec.js';
import { GroupIndex } from './table/group-index.js';
import type { StringTable } from './table/string-table.js';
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

const ONLY_ROW = 'partition';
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
  readonly #summary: StringTable<Summary>;

  constructor(tables: TableSet) {
    this.#entries = tables.table('identity-entries', entityCodec(identityEntry), [
      this.#all,
      this.#byId,
      this.#bySubject,
      this.#byOwner,
      this.#byContainer,
    ]);
    this.#summary = tables.stringTable('identity-summary', entityCodec(summary));
  }

  get summary(): Summary {
    return this.#summary.get(ONLY_ROW) ?? UNCHANGED;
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
    if (this.summary.lastChangeKey <= lastKey) return;
    const keys = [...this.#all.keysOf(ALL)].filter((key) => key > lastKey).sort((a, b) => a - b);
    for (const key of keys) if (isKey(key)) yield [key, this.#entries.getOrThrow(key)];
  }

  put(changeKey: Key, entity: IdentityEntity): void {
    const previousKey = this.#byId.first(idOfEntity(entity));
    const creationKey =
      previousKey === undefined ? changeKey : this.#entries.getOrThrow(previousKey).creationKey;
    if (previousKey !== undefined) this.#entries.delete(previousKey);
    this.#entries.put(changeKey, { entity, creationKey });
    this.#summary.put(ONLY_ROW, {
      ...this.summary,
      lastChangeKey: changeKey,
      hasHadAdministrator: this.summary.hasHadAdministrator || isAdministrator(entity),
    });
  }

  /** Deletes an entity with its memberships and authorizations, which a new entity with the same name would otherwise inherit. */
  delete(changeKey: Key, id: string): void {
    const keys = [this.#byId, this.#byOwner, this.#byContainer].flatMap((index) => [...index.keysOf(id)]);
    for (const key of keys) this.#entries.delete(key);
    this.#summary.put(ONLY_ROW, { ...this.summary, lastChangeKey: changeKey, lastDeletionKey: changeKey });
  }

  markReadyRolesUpgraded(): void {
    this.#summary.put(ONLY_ROW, { ...this.summary, areReadyRolesUpgraded: true });
  }

  /**
   * Records that a purge has deleted all identity data. As after any deletion, each gateway then replaces its cached copy of that
   * data completely.
   */
  markPurged(purgeKey: Key): void {
    this.#summary.put(ONLY_ROW, { ...UNCHANGED, lastDeletionKey: purgeKey });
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
