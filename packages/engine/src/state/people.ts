/** The people who have signed in at an OpenID Connect provider (ADR 302). Only partition 1 has any. */
import { isKey, type Key, NO_KEY, type PersonValue, VALUE_TYPES } from '@grevy/protocol';
import { object, type Infer } from '@grevy/protocol/schema';
import { entityCodec } from './entity-codec.js';
import { DueIndex } from './table/due-index.js';
import { GroupIndex } from './table/group-index.js';
import type { SingleRow } from './table/single-row.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

const summary = object((field) => ({ generationKey: field.key(NO_KEY) }));

export class People {
  readonly #byUsername = new GroupIndex<PersonValue, string>(({ username }) => username);
  readonly #bySignIn = new DueIndex<PersonValue>(({ signedInAt, leftAt }) =>
    leftAt > 0 ? undefined : [signedInAt],
  );
  readonly #byKey = new DueIndex<PersonValue>(() => [0]);
  /** The people, by the key of the event that last changed them. */
  readonly #entries: Table<PersonValue>;
  readonly #summary: SingleRow<Infer<typeof summary>>;

  constructor(tables: TableSet) {
    const indexes = [this.#byUsername, this.#bySignIn, this.#byKey];
    this.#entries = tables.table('people', entityCodec(VALUE_TYPES.PERSON.value), indexes);
    this.#summary = tables.singleRow('people-summary', entityCodec(summary), { generationKey: NO_KEY });
  }

  get size(): number {
    return this.#entries.size;
  }

  /**
   * A key that changes whenever people are deleted or purged. Anybody who keeps a copy of this table can compare the key to
   * notice deletions. It is the key of the last deletion, or of the first entry if nothing was deleted.
   */
  get generationKey(): Key {
    return this.#summary.value.generationKey;
  }

  get(username: string): PersonValue | undefined {
    const key = this.#byUsername.first(username);
    return key === undefined ? undefined : this.#entries.getOrThrow(key);
  }

  /** Yields the entries that have changed after `lastKey`, oldest change first. */
  *changedAfter(lastKey: Key): Generator<readonly [Key, PersonValue]> {
    for (const key of this.#byKey.dueKeys(0, [0, lastKey]))
      if (isKey(key)) yield [key, this.#entries.getOrThrow(key)];
  }

  /**
   * Yields the people whose last sign-in is not after `timeMs`, except those who have left. The table may change during the
   * iteration.
   */
  *signedInUntil(timeMs: number): Generator<PersonValue> {
    for (const key of this.#bySignIn.dueKeys(timeMs)) yield this.#entries.getOrThrow(key);
  }

  put(changeKey: Key, person: PersonValue): void {
    this.#remove(person.username);
    this.#entries.insert(changeKey, person);
    if (this.generationKey === NO_KEY) this.#summary.put({ generationKey: changeKey });
  }

  delete(changeKey: Key, username: string): void {
    this.#remove(username);
    this.#summary.put({ generationKey: changeKey });
  }

  #remove(username: string): void {
    const key = this.#byUsername.first(username);
    if (key !== undefined) this.#entries.delete(key);
  }
}
