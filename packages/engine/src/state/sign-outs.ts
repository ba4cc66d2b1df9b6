/** The browser sessions that have signed out, until their cookies have expired (ADR 73). Only partition 1 has any. */
import { isKey, type Key, type SignOutValue, VALUE_TYPES } from '@grevy/protocol';
import { entityCodec } from './entity-codec.js';
import { DueIndex } from './table/due-index.js';
import { GroupIndex } from './table/group-index.js';
import type { TableSet } from './table/table-set.js';
import type { Table } from './table/table.js';

export class SignOuts {
  readonly #bySession = new GroupIndex<SignOutValue, string>(({ sessionId }) => sessionId);
  readonly #byExpiry = new DueIndex<SignOutValue>(({ expiresAt }) => [expiresAt]);
  readonly #table: Table<SignOutValue>;

  constructor(tables: TableSet) {
    const codec = entityCodec(VALUE_TYPES.SIGN_OUT.value);
    this.#table = tables.table('sign-outs', codec, [this.#bySession, this.#byExpiry]);
  }

  ofSession(sessionId: string): SignOutValue | undefined {
    const key = this.#bySession.first(sessionId);
    return key === undefined ? undefined : this.#table.getOrThrow(key);
  }

  /** Yields the expired sign-outs, oldest first. The table may change during the iteration. */
  *expiredAt(nowMs: number): Generator<readonly [Key, SignOutValue]> {
    for (const key of this.#byExpiry.dueKeys(nowMs)) if (isKey(key)) yield [key, this.#table.getOrThrow(key)];
  }

  add(key: Key, signOut: SignOutValue): void {
    this.#table.insert(key, signOut);
  }

  delete(key: Key): void {
    this.#table.delete(key);
  }
}
