/**
 * Decides whether the rows of an edited list may keep their masked values (spec 13 §9.7). JSON gives a row no identity, so only a
 * row that is unchanged and in its place is known to be the stored one. The exception is a list that differs in a single field,
 * which says the same as an edit by that field's path.
 */
import type { FeelValue } from '@grevy/feel';
import type { FormBudget } from './form-budget.js';
import { pointerTo, writeValue } from './form-json.js';
import { childOf, namesOf, type Value } from './form-values.js';

export type RowProblem = 'MOVED_ROWS' | 'UNRECOGNIZED_ROW';

/** Says something about the field at a JSON Pointer within a row. */
type FieldTest = (pointer: string) => boolean;

/**
 * Returns why a row cannot safely keep its masked values, or undefined if all can. The values under masked names are
 * never compared, because the outcome would confirm a guess.
 * @param after the edited rows, with the stored values in place of their placeholders
 * @param placeholders the JSON Pointers of the placeholders within each row, by the row's index
 */
export function problemOfRows(
  before: readonly FeelValue[],
  after: readonly FeelValue[],
  placeholders: ReadonlyMap<number, readonly string[]>,
  hasMaskedName: FieldTest,
  budget: FormBudget,
): RowProblem | undefined {
  const hidden = new Set([...placeholders.values()].flat());
  const lookOf = (row: Value) => textOf(row, (field) => hidden.has(field) || hasMaskedName(field), budget);
  const differences = before.map((row, index) => differingFields(row, after[index], hasMaskedName, budget));
  const edited = differences.findIndex((count) => count > 0);
  if (after.length === before.length && differences.reduce((sum, count) => sum + count, 0) === 1) {
    // A row that looks like another one, before or after the edit, may have been exchanged with it or copied from it.
    const looks = [lookOf(before[edited]), lookOf(after[edited])];
    if (!before.some((row, index) => index !== edited && looks.includes(lookOf(row))))
      differences[edited] = 0;
  }
  const lost = new Set<string>();
  for (const [index, row] of before.entries()) {
    const isChanged = differences[index] !== 0;
    if (placeholders.has(index) && isChanged) return 'UNRECOGNIZED_ROW';
    // A row whose masked values are all given may be a new one, even if it looks like the stored one.
    const hasMasks = () => textOf(row, hasMaskedName, budget) !== textOf(row, () => false, budget);
    if (isChanged || (!placeholders.has(index) && hasMasks())) lost.add(lookOf(row));
  }
  // If one of several rows that look alike is gone, nothing says which one, because the others may have moved up.
  return [...placeholders.keys()].some((index) => lost.has(lookOf(before[index]))) ? 'MOVED_ROWS' : undefined;
}

function differingFields(
  one: Value,
  other: Value,
  isSkipped: FieldTest,
  budget: FormBudget,
  pointer = '',
): number {
  if (textOf(one, isSkipped, budget, pointer) === textOf(other, isSkipped, budget, pointer)) return 0;
  if (namesOf(one).length === 0 || namesOf(other).length === 0 || isSkipped(pointer)) return 1;
  return [...new Set([...namesOf(one), ...namesOf(other)])].reduce(
    (sum, name) =>
      sum +
      differingFields(childOf(one, name), childOf(other, name), isSkipped, budget, pointerTo(name, pointer)),
    0,
  );
}

/** Returns a text that is the same for equal values, whatever the order of their fields and the zeros that end a fraction. */
function textOf(value: Value, isSkipped: FieldTest, budget: FormBudget, pointer = ''): string {
  budget.spend('character', pointer.length);
  if (value === undefined) return '';
  if (isSkipped(pointer)) return '?';
  const textOfField = (name: string) =>
    JSON.stringify(name) + textOf(childOf(value, name), isSkipped, budget, pointerTo(name, pointer));
  const names = namesOf(value);
  if (names.length > 0) return `{${names.toSorted().map(textOfField).join()}}`;
  return writeValue(value).replace(/^(-?\d+)(?:\.0+|(\.\d*[1-9])0+)$/, '$1$2');
}
