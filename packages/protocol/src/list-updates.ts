/**
 * Converts item-by-item updates of a list variable back into VARIABLE UPDATED records with whole values (ADR 244). A LIST_UPDATED
 * record has the whole list, and the ITEM_UPDATED records after it change single items. The log is divided into fixed windows of
 * positions, and all these records lie in one window. So a reader never has to look back further than the window's start.
 */
import { JsonList } from './json-list.js';
import type { Key } from './key.js';
import { LIST_WINDOW_RECORDS } from './limits.js';
import type { AnyRecord, RecordOf } from './record.js';
import type { VariableValue } from './values/variable.js';

export type ListUpdate = RecordOf<'VARIABLE'> & { readonly intent: 'LIST_UPDATED' | 'ITEM_UPDATED' };

export function isListUpdate(record: AnyRecord): record is ListUpdate {
  const { valueType, intent } = record;
  return valueType === 'VARIABLE' && (intent === 'LIST_UPDATED' || intent === 'ITEM_UPDATED');
}

/**
 * The log is divided into windows of `LIST_WINDOW_RECORDS` positions. Returns the first position of the window that contains
 * `position`.
 */
export function listWindowStart(position: number): number {
  return position - (position % LIST_WINDOW_RECORDS);
}

/** Returns the last log position at which an ITEM_UPDATED record may build on the LIST_UPDATED record at `basePosition`. */
export function listWindowEnd(basePosition: number): number {
  return listWindowStart(basePosition) + LIST_WINDOW_RECORDS - 1;
}

interface KnownList {
  readonly list: JsonList;
  readonly basePosition: number;
  /** The position of the last record that was applied to the list. */
  readonly position: number;
}

/**
 * Tracks the current values of list variables. It needs a variable's LIST_UPDATED record and all later item updates, in log
 * order.
 */
export class UpdatedLists {
  /** The lists by variable key, the least recently updated first. */
  readonly #lists = new Map<Key, KnownList>();
  #textLength = 0;

  /** Applies an update to its list. Updates that were already applied are ignored, so a part of the log may be read again. */
  apply({ key, intent, position, value }: ListUpdate): void {
    const known = this.#lists.get(key);
    if (known !== undefined && known.position >= position) return;
    const { basePosition, itemIndex } = value;
    const base = known?.basePosition === basePosition ? known.list : undefined;
    const list = intent === 'LIST_UPDATED' ? JsonList.of(value.value) : base?.with(itemIndex, value.value);
    this.forget(key);
    if (list === undefined) return;
    this.#lists.set(key, { list, basePosition, position });
    this.#textLength += list.textLength;
  }

  /**
   * Converts the update that was applied last to an UPDATED record with the whole list. Returns undefined if the list is not
   * known.
   */
  wholeRecordOf(update: ListUpdate): RecordOf<'VARIABLE'> | undefined {
    const known = this.#lists.get(update.key);
    if (known?.position !== update.position) return undefined;
    const { list } = known;
    const value: VariableValue = {
      ...update.value,
      get value() {
        return list.text;
      },
      itemIndex: 0,
      basePosition: 0,
    };
    return { ...update, intent: 'UPDATED', value };
  }

  forget(key: Key): void {
    this.#textLength -= this.#lists.get(key)?.list.textLength ?? 0;
    this.#lists.delete(key);
  }

  /** Evicts the least recently updated lists, except `keptKey`, until their total text length is at most `maxTextLength`. */
  shrink(maxTextLength: number, keptKey: Key): void {
    for (const key of this.#lists.keys()) {
      if (this.#textLength <= maxTextLength) return;
      if (key !== keptKey) this.forget(key);
    }
  }
}
