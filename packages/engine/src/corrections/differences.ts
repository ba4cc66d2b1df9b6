/** Finds the places in which two values of a variable differ (spec 13 §9.7). */
import { MAX_PATH_STEPS } from '@grevy/protocol';
import type { JsonTree } from '@grevy/protocol/json-tree';
import type { PathStep } from '@grevy/protocol/variable-path';
import { areInPlace, indexesOfEqualRows } from './loops/equal-rows.js';

export interface Difference {
  readonly path: readonly PathStep[];
  readonly before: JsonTree | undefined;
  readonly after: JsonTree | undefined;
}

/**
 * Yields the differences between two JSON values. If a list has gained, lost or moved an item, the whole list is yielded as one
 * difference. The items of a list are compared by position, unless one of them has moved.
 */
export function* differencesOf(
  before: JsonTree | undefined,
  after: JsonTree | undefined,
  path: readonly PathStep[] = [],
): Generator<Difference> {
  if (before?.text === after?.text) return;
  if (before?.isObject === true && after?.isObject === true && path.length < MAX_PATH_STEPS) {
    for (const name of new Set([...before.children.keys(), ...after.children.keys()]))
      yield* differencesOf(before.children.get(name), after.children.get(name), [...path, name]);
  } else if (before?.isList === true && after?.isList === true && path.length < MAX_PATH_STEPS) {
    const [oldRows, rows] = [[...before.children.values()], [...after.children.values()]];
    const isInPlace = areInPlace(indexesOfEqualRows(oldRows.map(textOf), rows.map(textOf)));
    if (!isInPlace || rows.length !== oldRows.length) yield { path, before, after };
    for (const [index, row] of isInPlace ? rows.slice(0, oldRows.length).entries() : [])
      yield* differencesOf(oldRows[index], row, [...path, index + 1]);
  } else {
    yield { path, before, after };
  }
}

function textOf({ text }: JsonTree) {
  return text;
}
