/** Finds the rows of one list in another. JSON gives a row no identity, so only a row with the very same text is found. */
import type { JsonText } from '@grevy/protocol';

/** Returns the index of each wanted row in `rows`, or undefined if it is missing. Of several equal rows, each is used once. */
export function indexesOfEqualRows(
  wanted: readonly (JsonText | undefined)[],
  rows: readonly JsonText[],
): readonly (number | undefined)[] {
  const others = [...rows.keys()].filter((index) => rows[index] !== wanted[index]);
  const free = Map.groupBy(others.reverse(), (index) => rows[index]);
  return wanted.map((text, index) =>
    text !== undefined && text === rows[index] ? index : free.get(text)?.pop(),
  );
}

export function areInPlace(indexes: readonly (number | undefined)[]): boolean {
  return indexes.every((found, index) => found === undefined || found === index);
}
