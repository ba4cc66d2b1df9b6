/**
 * Determines what a change of variables does to each item (`Row`) in the input lists of a multi-instance activity (spec 13 §9.7).
 */
import { groupBy } from '@grevy/protocol/group-by';
import { type Part, WHOLE } from '../links.js';
import { type Listing, listPathsOf, type Body, type Row } from '../loops/loop-rows.js';
import { successorsOf } from '../loops/row-identity.js';
import { type ChangedView, influenceOn } from './reached-variables.js';

export interface ChangedRow {
  /** The list item before the change, or undefined for an added item. */
  readonly before: Row | undefined;
  /** The list item after the change, or undefined for a removed item. */
  readonly after: Row | undefined;
  /** The parts of the list item that the requested edits affect. */
  readonly parts: readonly Part[];
  /**
   * Whether the list item changes, or an edit refers to it. An edit that sets the value which the item already has counts too.
   * Otherwise the result would tell the caller whether a guess at a masked value was right.
   */
  readonly isEdited: boolean;
  readonly isReplaced?: boolean;
  readonly isUnclear?: boolean;
}

/**
 * Matches the list items of a multi-instance activity before a change of variables with those after it. The result maps each old
 * and each new item to a description of its change.
 */
export function changedRows(
  body: Body,
  { reached }: ChangedView,
  before: Listing,
  after: Listing,
): Map<Row, ChangedRow> {
  const changes = new Map<Row, ChangedRow>();
  for (const [index, oldRows] of before.lists.entries()) {
    const rows = after.lists[index] ?? [];
    const source = listPathsOf(body.element.loop)[index];
    const parts =
      source === undefined
        ? [WHOLE]
        : (influenceOn([{ at: [], source, passes: true, isInFilter: false }], reached)?.parts ?? []);
    const partsByRow = groupBy(parts, ({ path }) => path[0]);
    const isWhole = parts.some(({ path, removedItem }) => path.length === 0 && removedItem === undefined);
    const [oldTexts = [], texts = []] = [oldRows, rows].map((each) => each.map(({ text }) => text));
    const successors = successorsOf(oldTexts, texts, {
      known: isWhole ? undefined : namedSuccessors(oldRows, rows, parts),
    });
    for (const row of rows) changes.set(row, { before: undefined, after: row, parts: [], isEdited: true });
    for (const [at, row] of oldRows.entries()) {
      const next = rows[successors[at]?.index ?? -1];
      const own = partsByRow.get(at + 1)?.map((part) => ({ ...part, path: part.path.slice(1) })) ?? [];
      const change = {
        ...successors[at],
        before: row,
        after: next,
        parts: isWhole || next === undefined ? [WHOLE, ...own] : own,
        isEdited: own.length > 0 || next?.text !== row.text,
      };
      for (const each of [row, next ?? row]) changes.set(each, change);
    }
  }
  return changes;
}

/**
 * Maps the old index of each list item to its index after the edits, using only the paths of the edits. An item is left out if
 * its identity is unclear. That is so if it was replaced with another object, or if the edits only reorder the list.
 */
function namedSuccessors(
  before: readonly Row[],
  after: readonly Row[],
  parts: readonly Part[],
): ReadonlyMap<number, number | undefined> | undefined {
  const removed = new Set(parts.flatMap(({ path, removedItem }) => (path.length === 0 ? removedItem : [])));
  const replaced = new Set(
    parts.flatMap(({ path, removedItem }) => (path.length === 1 && !removedItem ? path : [])),
  );
  const kept = before.filter(({ position }) => !removed.has(position));
  if (kept.length !== after.length) return undefined;
  const sorted = (rows: readonly Row[]) => String(rows.map(({ text }) => text).sort());
  const isReordered = sorted(kept) === sorted(after);
  const known = new Map<number, number | undefined>();
  for (const position of removed) if (position !== undefined) known.set(position - 1, undefined);
  for (const [index, { position, text }] of kept.entries()) {
    const isOpen = isReordered || (replaced.has(position) && text.startsWith('{'));
    if (!isOpen || text === after[index]?.text) known.set(position - 1, index);
  }
  return known;
}
