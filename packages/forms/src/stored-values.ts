/**
 * Keeps the masked values in JSON that a person has copied and edited. Unlike a form, such JSON does not say where a placeholder
 * came from, so each placeholder stands for the stored value at the same JSON Pointer.
 */
import { type FeelValue, LimitExceeded } from '@grevy/feel';
import { problemOfRows, type RowProblem } from './edited-rows.js';
import { FormBudget } from './form-budget.js';
import { pathOfPointer, PLACEHOLDER, pointerTo, readValue, writeValue } from './form-json.js';
import { childOf, itemsOf, type Value } from './form-values.js';
import { isShownAs } from './hidden-parts.js';

export interface Masks {
  readonly names: RegExp;
  /** The strings and numbers stored under the masked names, longest first. */
  readonly values: readonly string[];
  /**
   * Whether a new string, which replaces no stored string, may contain "(hidden)" as ordinary text. This is meant for data from
   * programs, which may contain that text by chance.
   */
  readonly allowsOwnText: boolean;
}

/**
 * A user who edits a variable sees placeholders instead of its masked parts. This puts the stored values back in their place, or
 * returns the reason why that is not safe.
 * @param masks the masking rules and the variable's name. If omitted, a placeholder may stand for any part of a stored string.
 */
export function withStoredValues(
  edited: string,
  stored: string | undefined,
  masks?: Masks & { readonly name: string },
): string | { readonly problem: 'NO_STORED_VALUE' | 'TOO_LARGE' | RowProblem } {
  try {
    const options = { keepsNumberTexts: true };
    const before = stored === undefined ? undefined : readValue(stored, new FormBudget(), options);
    const sources: Value[] = [];
    const rowsByList = new Map<string, Map<number, string[]>>();
    const budget = new FormBudget();
    const hasMaskedName = (pointer: string) =>
      masks !== undefined && [masks.name, ...pathOfPointer(pointer)].some((name) => masks.names.test(name));
    const storedAt = (pointer: string) => pathOfPointer(pointer).reduce<Value>(childOf, before);
    const keep = (pointer: string): FeelValue => {
      let [value, at]: [Value, string] = [before, ''];
      for (const name of pathOfPointer(pointer)) {
        const inner = pointerTo(name, at);
        if (itemsOf(value) !== undefined) {
          const rows = rowsByList.get(at) ?? new Map<number, string[]>();
          const fields = rows.get(Number(name)) ?? [];
          fields.push(pointer.slice(inner.length));
          rowsByList.set(at, rows.set(Number(name), fields));
        }
        [value, at] = [childOf(value, name), inner];
      }
      sources.push(value);
      return value ?? null;
    };
    const onPlaceholder = (pointer: string): FeelValue => {
      const old = storedAt(pointer);
      const isRepetition = typeof old === 'string' && old !== PLACEHOLDER && !hasMaskedName(pointer);
      if (isRepetition && !isShownAs(old, PLACEHOLDER, masks?.values, budget)) sources.push(undefined);
      return keep(pointer);
    };
    const onHiddenPart = (pointer: string, text: string): FeelValue => {
      const old = storedAt(pointer);
      if (typeof old !== 'string' && masks?.allowsOwnText === false) sources.push(undefined);
      if (typeof old !== 'string' || old === text) return text;
      if (!hasMaskedName(pointer) && isShownAs(old, text, masks?.values, budget)) return keep(pointer);
      if (!old.includes(PLACEHOLDER)) sources.push(undefined);
      return text;
    };
    const after = readValue(edited, new FormBudget(), { ...options, onPlaceholder, onHiddenPart });
    if (sources.includes(undefined)) return { problem: 'NO_STORED_VALUE' };
    for (const [pointer, rows] of rowsByList) {
      const itemsIn = (value: Value) => itemsOf(pathOfPointer(pointer).reduce(childOf, value)) ?? [];
      const isMasked = hasMaskedName(pointer) ? () => true : hasMaskedName;
      const problem = problemOfRows(itemsIn(before), itemsIn(after), rows, isMasked, budget);
      if (problem !== undefined) return { problem };
    }
    return writeValue(after);
  } catch (error) {
    if (error instanceof LimitExceeded) return { problem: 'TOO_LARGE' };
    throw error;
  }
}
