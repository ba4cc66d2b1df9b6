/** Finds the places in which two values of a variable differ (spec 13 §9.7). */
import { MAX_PATH_STEPS } from '@grevy/protocol';
import type { JsonTree } from '@grevy/protocol/json-tree';
import type { PathStep } from '@grevy/protocol/variable-path';
import { successorsOf } from './loops/row-identity.js';

export interface Difference {
  /** The path of the difference. List indexes in it are those of the value after the change. */
  readonly path: readonly PathStep[];
  readonly before: JsonTree | undefined;
  readonly after: JsonTree | undefined;
}

/**
 * Yields the differences between two JSON values. If a list has gained, lost or moved an item, the whole list is yielded as one
 * difference. Independently of that, each list item that was edited is yielded as a difference of its own.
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
    const successors = successorsOf(oldRows.map(textOf), rows.map(textOf));
    if (rows.length !== oldRows.length || successors.some((next, index) => next?.index !== index))
      yield { path, before, after };
    for (const [index, next] of successors.entries())
      if (next?.isReplaced === true)
        yield { path: [...path, next.index + 1], before: oldRows[index], after: rows[next.index] };
      else if (next !== undefined)
        yield* differencesOf(oldRows[index], rows[next.index], [...path, next.index + 1]);
  } else {
    yield { path, before, after };
  }
}

function textOf({ text }: JsonTree) {
  return text;
}
