/**
 * Keeps the masked values in JSON that a person has copied and edited. Unlike a form, such JSON does not say where a placeholder
 * came from, so each placeholder stands for the stored value at the same JSON Pointer.
 */
import { FeelContext, type FeelValue, isList, LimitExceeded } from '@grevy/feel';
import { FormBudget } from './form-budget.js';
import { pathOfPointer, pointerTo, readValue, writeValue } from './form-json.js';
import { childOf, itemsOf, namesOf, type Value } from './form-values.js';

/** The edited value of a variable with the stored values in place of its placeholders, or the reason why that is not safe. */
export function withStoredValues(
  edited: string,
  stored: string | undefined,
): string | { readonly problem: string } {
  try {
    const options = { keepsNumberTexts: true };
    const before = stored === undefined ? undefined : readValue(stored, new FormBudget(), options);
    const sources: Value[] = [];
    const rowsByList = new Map<string, Set<number>>();
    const onPlaceholder = (pointer: string): FeelValue => {
      let [value, at]: [Value, string] = [before, ''];
      for (const name of pathOfPointer(pointer)) {
        if (itemsOf(value) !== undefined)
          rowsByList.set(at, (rowsByList.get(at) ?? new Set<number>()).add(Number(name)));
        [value, at] = [childOf(value, name), pointerTo(name, at)];
      }
      sources.push(value);
      return value ?? null;
    };
    const after = readValue(edited, new FormBudget(), { ...options, onPlaceholder });
    if (sources.includes(undefined)) return { problem: 'no value is stored in its place' };
    for (const [pointer, rows] of rowsByList) {
      const itemsIn = (value: Value) => itemsOf(pathOfPointer(pointer).reduce(childOf, value)) ?? [];
      if (mayHaveMoved(itemsIn(before), itemsIn(after), rows))
        return { problem: 'the items of its list may have been removed or reordered' };
    }
    return writeValue(after);
  } catch (error) {
    if (error instanceof LimitExceeded) return { problem: 'the variable is too large' };
    throw error;
  }
}

/** A moved row would get the masked value of another row. A row counts as moved if it has gained a value that another row has lost. */
function mayHaveMoved(
  before: readonly FeelValue[],
  after: readonly FeelValue[],
  maskedRows: ReadonlySet<number>,
): boolean {
  if (after.length < before.length) return true;
  const lost = new Set(before.flatMap((row, index) => fieldsOnlyIn(row, after[index])));
  return [...maskedRows].some((index) =>
    fieldsOnlyIn(after[index], before[index]).some((field) => lost.has(field)),
  );
}

/** The scalars that `other` does not have in the same place, each after its JSON Pointer. */
function fieldsOnlyIn(value: Value, other: Value, pointer = ''): readonly string[] {
  if (value === undefined) return [];
  if (isList(value) || value instanceof FeelContext)
    return namesOf(value).flatMap((name) =>
      fieldsOnlyIn(childOf(value, name), childOf(other, name), pointerTo(name, pointer)),
    );
  const text = writeValue(value);
  return other !== undefined && writeValue(other) === text ? [] : [`${pointer} ${text}`];
}
