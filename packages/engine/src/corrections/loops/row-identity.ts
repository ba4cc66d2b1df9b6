/**
 * Determines which item of an edited JSON list corresponds to which item of the list before the edit (spec 13 §9.7). The items,
 * which this file calls rows, have no IDs, so they are matched by their values.
 */
import { type JsonText, MAX_PATH_STEPS } from '@grevy/protocol';
import { groupBy } from '@grevy/protocol/group-by';
import { JsonTree } from '@grevy/protocol/json-tree';

export interface Successor {
  /** The item's index in the changed list, counted from 0. */
  readonly index: number;
  /** Whether the edit has changed nearly all values that distinguish this list item, so that it counts as a different item. */
  readonly isReplaced?: boolean;
  /**
   * Whether it is uncertain that the old and the new list item are the same. That is so if the item seems to have moved, but the
   * item that has taken its old index also shares a value with it.
   */
  readonly isUnclear?: boolean;
}

interface Options {
  /** Maps old item indexes to new ones, as far as the request itself shows them. An undefined value stands for a removed item. */
  readonly known?: ReadonlyMap<number, number | undefined> | undefined;
  /** Whether two list entries that share no values still count as the same entry if they have the same index. */
  readonly pairsByPosition?: boolean;
}

/**
 * The weight of a shared string when list items are matched by their values. It is just above that of other values, so that
 * strings, such as IDs and names, win ties.
 */
const WEIGHT_OF_STRING = 1.001;

/**
 * The fraction of their distinguishing values that two different list items may share by chance, as when two orders have the same
 * amount.
 */
const KEPT_BY_CHANCE = 0.25;

/**
 * Matches the items of a list before and after a change. Equal items are matched first, then items that share the most unique
 * values, and the rest by their index.
 * @returns for each old item, its place in the changed list, or undefined if it was removed
 */
export function successorsOf(
  before: readonly JsonText[],
  after: readonly (JsonText | undefined)[],
  { known = new Map(), pairsByPosition = true }: Options = {},
): readonly (Successor | undefined)[] {
  const pairs = new Map(known);
  const paired = new Set(known.values());
  const pair = (from: number, to: number): void => {
    if (pairs.has(from) || paired.has(to) || after[to] === undefined) return;
    pairs.set(from, to);
    paired.add(to);
  };
  for (const [index, text] of before.entries()) if (text === after[index]) pair(index, index);
  const equalRows = groupBy(
    [...after.keys()].filter((index) => !paired.has(index)).reverse(),
    (index) => after[index],
  );
  for (const [index, text] of before.entries())
    if (!pairs.has(index)) pair(index, equalRows.get(text)?.pop() ?? -1);

  const unchanged = new Set([...pairs].flatMap(([from, to = -1]) => (before[from] === after[to] ? to : [])));
  const changed = [...after.keys()].filter((index) => !unchanged.has(index));
  const owners = changed.length === 0 ? new Map<string, number>() : ownersOfValues(before);
  const likeness = new Map(changed.map((index) => [index, likenessOf(after[index], owners)]));
  const candidates = [...likeness]
    .flatMap(([to, scores]) => [...scores].map(([from, score]) => ({ from, to, score })))
    .sort((a, b) => b.score - a.score || Math.abs(a.from - a.to) - Math.abs(b.from - b.to));
  for (const { from, to } of candidates) pair(from, to);
  if (pairsByPosition) for (const index of before.keys()) pair(index, index);

  const ownValues = groupBy(owners.values(), (owner) => owner);
  return before.map((_, from) => {
    const index = pairs.get(from);
    if (index === undefined || unchanged.has(index)) return index === undefined ? undefined : { index };
    // Count the values that only this list item had, and how many of them it has kept. Both counts are halved, because each value
    // is listed twice: with and without the name of its field.
    const [own, kept] = [
      (ownValues.get(from)?.length ?? 0) / 2,
      Math.round(likeness.get(index)?.get(from) ?? 0) / 2,
    ];
    const isReplaced = own > 1 && kept <= own * KEPT_BY_CHANCE;
    const hasMoved = index !== from && !known.has(from) && before.length === after.length;
    return { index, isReplaced, isUnclear: hasMoved && likeness.get(from)?.has(from) === true };
  });
}

/** Maps each value that occurs in only one list item to the index of that item. */
function ownersOfValues(rows: readonly JsonText[]): ReadonlyMap<string, number> {
  const owners = new Map<string, number>();
  const shared = new Set<string>();
  for (const [index, text] of rows.entries()) {
    for (const value of valuesOf(new JsonTree(text)).keys()) {
      if (owners.delete(value)) shared.add(value);
      if (!shared.has(value)) owners.set(value, index);
    }
  }
  return owners;
}

function likenessOf(text: JsonText | undefined, owners: ReadonlyMap<string, number>): Map<number, number> {
  const scores = new Map<number, number>();
  for (const [value, weight] of text === undefined ? [] : valuesOf(new JsonTree(text))) {
    const owner = owners.get(value);
    if (owner !== undefined) scores.set(owner, (scores.get(owner) ?? 0) + weight);
  }
  return scores;
}

/**
 * Collects the scalar values of a list item, each with its weight for matching. Values are trimmed and lower-cased, and are
 * listed both with and without their field name, so that an item is still recognized after its fields were renamed.
 */
function valuesOf(tree: JsonTree, name = '', depth = 0, values = new Map<string, number>()): typeof values {
  if ((tree.isObject || tree.isList) && depth < MAX_PATH_STEPS) {
    for (const [step, child] of tree.children)
      valuesOf(child, typeof step === 'string' ? step : name, depth + 1, values);
    return values;
  }
  const isString = tree.text.startsWith('"');
  const text = (isString ? tree.text.slice(1, -1) : tree.text).trim().toLowerCase();
  const weight = isString ? WEIGHT_OF_STRING : 1;
  return values.set(`${name}=${text}`, weight).set(`"${text}`, weight);
}
