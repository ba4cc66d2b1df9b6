/**
 * A cache of the long variable values in the recent part of a log, to which the variables of jobs may refer (ADR 244). The log's
 * writer and each reader keep their own cache, by rules that must not change because stored logs depend on them.
 * Invariant: a reader that started no later than the writer has all of the writer's values. A reader that started later may lack
 * some values, but never has a different value.
 */
import { JsonList } from '../json-list.js';
import type { JsonText } from '../json-text.js';
import type { Key } from '../key.js';
import {
  MIN_SHARED_JSON_LENGTH,
  RECENT_VARIABLE_OVERHEAD,
  RECENT_VARIABLES_LENGTH,
  RECENT_VARIABLES_RECORDS,
} from '../limits.js';
import type { AnyRecord, RecordOf } from '../record.js';
import { documentMembers, memberValue } from '../variable-documents.js';

interface RecentValue {
  readonly scopeKey: Key;
  readonly name: string;
  /** The position of the record that contains the whole value. */
  readonly position: number;
  /** The total length of all values that had been cached up to and including this one. */
  readonly writtenLength: number;
  /** The variable's value; undefined once it has been replaced or evicted. */
  value: JsonText | JsonList | undefined;
  next: RecentValue | undefined;
}

export class RecentVariables {
  readonly #scopes = new Map<Key, Map<string, RecentValue>>();
  /** The head of a linked list of the values in log order. `#newest` is its tail. */
  #oldest: RecentValue | undefined;
  #newest: RecentValue | undefined;
  /** The running total of the characters of all values that were ever cached. */
  #writtenLength = 0;

  /** The position of the oldest record whose value is still known. */
  get oldestPosition(): number | undefined {
    return this.#oldest?.position;
  }

  /**
   * Updates the cache with a record. Call it for every record of the log, in order, before the record's references to cached
   * values are encoded or decoded.
   */
  observe(record: AnyRecord): void {
    if (record.valueType === 'VARIABLE') this.#observeVariable(record);
    else if (record.valueType === 'PROCESS_INSTANCE' && endsScope(record)) this.#forgetScope(record.key);
    else if (record.valueType === 'COMPACTION_POINT' && record.intent === 'MARKED') this.#forgetAll();
    if (this.#oldest !== undefined) this.#expire(record.position);
  }

  get(scopeKey: Key, name: string): JsonText | undefined {
    const value = this.#scopes.get(scopeKey)?.get(name)?.value;
    return value instanceof JsonList ? value.text : value;
  }

  /** Caches a value. `position` is the position of the record that contains the whole value. */
  set(scopeKey: Key, name: string, value: JsonText, position: number): void {
    const writtenLength = (this.#writtenLength += value.length + RECENT_VARIABLE_OVERHEAD);
    const recent: RecentValue = { scopeKey, name, position, writtenLength, value, next: undefined };
    const scope = this.#scopes.get(scopeKey) ?? new Map<string, RecentValue>();
    const replaced = scope.get(name);
    if (replaced !== undefined) replaced.value = undefined;
    this.#scopes.set(scopeKey, scope.set(name, recent));
    if (this.#newest === undefined) this.#oldest = recent;
    else this.#newest.next = recent;
    this.#newest = recent;
  }

  #observeVariable({ recordType, intent, position, value: variable }: RecordOf<'VARIABLE'>): void {
    if (recordType !== 'EVENT') return;
    const { scopeKey, name, value, itemIndex } = variable;
    if (intent === 'DOCUMENT_CREATED') {
      const members = documentMembers(value);
      members.names.forEach((member, index) =>
        this.#setIfLong(scopeKey, member, memberValue(value, members, index), position + index),
      );
      return;
    }
    if (intent !== 'ITEM_UPDATED') return this.#setIfLong(scopeKey, name, value, position);
    this.#writtenLength += value.length;
    const recent = this.#scopes.get(scopeKey)?.get(name);
    if (recent?.value === undefined) return;
    const list = recent.value instanceof JsonList ? recent.value : JsonList.of(recent.value);
    if (list === undefined || itemIndex > list.size) this.#forget(recent);
    else recent.value = list.with(itemIndex, value);
  }

  #setIfLong(scopeKey: Key, name: string, value: JsonText, position: number): void {
    if (value.length >= MIN_SHARED_JSON_LENGTH) this.set(scopeKey, name, value, position);
  }

  #forgetAll(): void {
    this.#scopes.clear();
    this.#oldest = this.#newest = undefined;
  }

  #forgetScope(scopeKey: Key): void {
    const scope = this.#scopes.get(scopeKey);
    if (scope === undefined) return;
    for (const recent of scope.values()) recent.value = undefined;
    this.#scopes.delete(scopeKey);
  }

  #forget(recent: RecentValue): void {
    recent.value = undefined;
    const scope = this.#scopes.get(recent.scopeKey);
    scope?.delete(recent.name);
    if (scope?.size === 0) this.#scopes.delete(recent.scopeKey);
  }

  #expire(position: number): void {
    for (let oldest = this.#oldest; oldest !== undefined; oldest = this.#oldest = oldest.next) {
      if (oldest.value === undefined) continue;
      const isRecent =
        position - oldest.position <= RECENT_VARIABLES_RECORDS &&
        this.#writtenLength - oldest.writtenLength <= RECENT_VARIABLES_LENGTH;
      if (isRecent) return;
      this.#forget(oldest);
    }
    this.#newest = undefined;
  }
}

function endsScope({ intent }: RecordOf<'PROCESS_INSTANCE'>): boolean {
  return intent === 'ELEMENT_COMPLETED' || intent === 'ELEMENT_TERMINATED';
}
