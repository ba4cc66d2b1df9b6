/** The IDs and names of all groups, with which a partition resolves the candidate groups of user tasks (ADR 137). */
import { NO_KEY, type GroupNamesValue, type Key, type NamedGroup } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { GroupIndex } from './table/group-index.js';
import type { SingleRow } from './table/single-row.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

const storedGroup = object((field) => ({ groupId: field.identifier(), name: field.string('') }));
type StoredGroup = Infer<typeof storedGroup>;

const status = object((field) => ({
  /** The key of the last applied change. One partition makes all changes, so their keys ascend. */
  lastChangeKey: field.key(NO_KEY),
  /**
   * Whether the table is still incomplete after an upgrade, because the stored groups of partition 1 are still arriving in pages.
   */
  isIncomplete: field.boolean(false),
}));
type Status = Infer<typeof status>;

export class GroupNames {
  readonly #byId = new GroupIndex<StoredGroup, string>(({ groupId }) => groupId);
  readonly #byName = new GroupIndex<StoredGroup, string>(({ name }) => (name === '' ? undefined : name));
  /** The groups, by the key of the identity event that produced each entry. */
  readonly table: Table<StoredGroup>;
  readonly #status: SingleRow<Status>;

  constructor(tables: TableSet) {
    this.table = tables.table('group-names', entityCodec(storedGroup), [this.#byId, this.#byName]);
    this.#status = tables.singleRow('group-names-status', entityCodec(status), status.create({}));
  }

  get status(): Status {
    return this.#status.value;
  }

  /** Returns the name of a group, or undefined if no group has this ID. */
  nameOf(groupId: string): string | undefined {
    const key = this.#byId.first(groupId);
    return key === undefined ? undefined : this.table.getOrThrow(key).name;
  }

  /** The ID of the only group with this name. Undefined if the text is itself an ID, or if no group or several have the name. */
  idOfName(text: string): string | undefined {
    // While the table is incomplete, no text is resolved as a name, because it might really be the ID of a group that is still
    // missing.
    if (this.table.size === 0 || this.status.isIncomplete || !this.#byId.isEmpty(text)) return undefined;
    const [key, otherKey] = this.#byName.keysOf(text);
    return key === undefined || otherKey !== undefined ? undefined : this.table.getOrThrow(key).groupId;
  }

  change(changeKey: Key, { groups, origin }: GroupNamesValue): void {
    this.put(groups);
    const isIncomplete = origin === 'UPGRADE' || (origin !== 'END_OF_UPGRADE' && this.status.isIncomplete);
    this.#status.put({ lastChangeKey: changeKey, isIncomplete });
  }

  put(groups: readonly NamedGroup[]): void {
    for (const { key, groupId, name, isDeleted } of groups) {
      const previousKey = this.#byId.first(groupId);
      if (previousKey !== undefined) this.table.delete(previousKey);
      if (!isDeleted) this.table.put(key, { groupId, name });
    }
  }
}
