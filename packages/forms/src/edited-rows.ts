/**
 * Decides whether the rows of an edited list are still at their original positions (spec 13 §9.7). Masked values are restored by
 * position, so a moved row would get those of another row. A move can be detected only by comparing the visible fields.
 */
import { FeelContext, type FeelValue, isList } from '@grevy/feel';
import { pointerTo, writeValue } from './form-json.js';
import { childOf, namesOf, type Value } from './form-values.js';
import { MAX_COMPARED_ROWS } from './limits.js';

export type RowProblem = 'MOVED_ROWS' | 'UNRECOGNIZED_ROW';

/** The scalar fields of a row. Each string is a field's JSON Pointer followed by its value. */
type Fields = ReadonlySet<string>;

/**
 * One row of a list in a form, with its fields before (`stored`) and after (`edited`) the user's edit. Fields whose values are
 * masked are left out.
 */
interface Row {
  readonly index: number;
  readonly stored: Fields;
  readonly edited: Fields;
}

/**
 * Returns why the rows of an edited list cannot safely keep their masked values, or undefined if they can.
 * @param maskedRows the indexes of the edited rows that contain the placeholder for a masked value
 */
export function problemOfRows(
  before: readonly FeelValue[],
  after: readonly FeelValue[],
  maskedRows: ReadonlySet<number>,
  isPlaceholder: (index: number, pointer: string) => boolean,
): RowProblem | undefined {
  if (after.length < before.length) return 'MOVED_ROWS';
  const rows = before.map((value, index): Row => {
    const visible = (row: Value) => new Set(fieldsOf(row, (pointer) => isPlaceholder(index, pointer)));
    return { index, stored: visible(value), edited: visible(after[index]) };
  });
  const isMasked = ({ index }: Row) => maskedRows.has(index);
  const lost = new Set(rows.flatMap(({ stored, edited }) => onlyIn(stored, edited)));
  const hasMoved = ({ stored, edited }: Row) => onlyIn(edited, stored).some((field) => lost.has(field));
  if (rows.filter(isMasked).some(hasMoved)) return 'MOVED_ROWS';

  const isIdentified = identifierOf(before);
  const unknown = new Set(
    rows.filter((row) => textOf(row.stored) !== textOf(row.edited) && !isIdentified(row)),
  );
  if (![...unknown].some(isMasked)) return undefined;
  // Some edited rows cannot be matched to a stored row by their visible fields. They may still keep their masked values if two
  // conditions hold. They must all look alike after the edit, so that their order does not matter. And before the edit, none of
  // them may have looked like a row that was matched.
  const others = new Set(rows.flatMap((row) => (unknown.has(row) ? [] : textOf(row.stored))));
  const looks = new Set([...unknown].map(({ edited }) => textOf(edited)));
  const isCertain = looks.size === 1 && [...unknown].every(({ stored }) => !others.has(textOf(stored)));
  return isCertain ? undefined : 'UNRECOGNIZED_ROW';
}

/**
 * Returns a function that checks whether an edited row can still be recognized. It can if no other stored row has all the field
 * values that the edit left unchanged.
 */
function identifierOf(before: readonly FeelValue[]): (row: Row) => boolean {
  const all = before.map((value): Fields => new Set(fieldsOf(value, () => false)));
  const owners = new Map<string, number[]>();
  for (const [index, fields] of all.entries()) {
    for (const field of fields) {
      const indexes = owners.get(field) ?? [];
      indexes.push(index);
      owners.set(field, indexes);
    }
  }
  return ({ index, stored, edited }) => {
    const kept = [...stored].filter((field) => edited.has(field));
    const [rarest] = kept
      .map((field) => owners.get(field) ?? [])
      .sort((one, other) => one.length - other.length);
    if (rarest === undefined || rarest.length > MAX_COMPARED_ROWS) return false;
    return rarest.every((other) => other === index || kept.some((field) => all[other]?.has(field) !== true));
  };
}

function fieldsOf(value: Value, isSkipped: (pointer: string) => boolean, pointer = ''): readonly string[] {
  if (value === undefined || isSkipped(pointer)) return [];
  if (!isList(value) && !(value instanceof FeelContext)) return [`${pointer} ${writeValue(value)}`];
  return namesOf(value).flatMap((name) =>
    fieldsOf(childOf(value, name), isSkipped, pointerTo(name, pointer)),
  );
}

function onlyIn(fields: Fields, others: Fields): readonly string[] {
  return [...fields].filter((field) => !others.has(field));
}

function textOf(fields: Fields): string {
  return JSON.stringify([...fields].sort());
}
