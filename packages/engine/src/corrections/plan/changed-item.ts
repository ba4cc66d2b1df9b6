/** Follows a change of a list into the item of one instance of its loop (spec 13 §9.7). */
import type { FeelList, FeelValue } from '@grevy/feel';
import { memoize } from '@grevy/protocol';
import { groupBy } from '@grevy/protocol/group-by';
import type { PathStep } from '@grevy/protocol/variable-path';
import type { ElementContext } from '../../elements/element.js';
import { type Copy, textOf } from '../copies.js';
import { repeatsActivation } from '../failed-step.js';
import { type Link, type Part, WHOLE } from '../links.js';
import { listAt, loopOf, positionsIn, type Row, rowOf } from '../loop-rows.js';
import { type ChangedView, type Influence, influenceOn } from './reached-variables.js';

export interface ChangedItem {
  /** Undefined if the change concerns only other rows. */
  readonly influence: Influence | undefined;
  /** Whether the loop, which takes its items by position, would skip a row or take one twice. */
  readonly isMisplaced: boolean;
  before(): FeelValue | undefined;
  /** Undefined if the list no longer has the row, or if nothing says which row it is. */
  after(): FeelValue | undefined;
}

/** @param body the view of the loop's body */
export function changedItem(
  scope: ElementContext,
  item: Copy,
  body: ChangedView,
  isForced: boolean,
): ChangedItem {
  const ofCollection = changeOf(item.links, body)?.influence;
  const whole = ofCollection && { ...ofCollection, parts: [WHOLE] };
  const row = rowOf(scope, body.before);
  const isRepeated = repeatsActivation(scope);
  // Only a computed collection can move rows without an edit saying so.
  const isComputed = row?.link.passes !== true;
  const looksReordered = whole !== undefined && isComputed && item.mayRepeatItems?.(body.after) === true;
  if (row === undefined) {
    const after = () => (isForced ? item.whenForced?.(body.after) : item.compute(body.after));
    const isMisplaced = looksReordered || (whole !== undefined && isRepeated && after() === undefined);
    return { influence: whole, isMisplaced, before: () => item.atPosition?.(body.before), after };
  }

  const [oldRows, rows] = [body.before, body.after].map((view) => listAt(row.link.source, view));
  const oldItem = oldRows?.[row.position - 1];
  const isResized = rows?.length !== oldRows?.length;
  const ofList = changeOf(listLinksOf(row.link), body);
  const { parts, position } =
    ofList?.isReplaced === true
      ? {
          parts: [WHOLE],
          position: isResized ? positionOfEqualRow(scope, row, oldItem, rows, isForced) : row.position,
        }
      : followRow(row, ofList);
  const newItem = position === undefined ? undefined : rows?.[position - 1];
  const isReordered = looksReordered && !keepsStartedRows(scope, item, body, row, ofList);

  const { state } = scope.processing;
  const keepsLength = (): boolean => item.keepsLength?.(body.after) === true;
  // A loop that has stored its items takes a corrected list only if that has the same length.
  const keepsOldItems = (): boolean => state.inputCollections.has(scope.value.flowScopeKey) && !keepsLength();
  const missesChange = isRepeated && parts.length > 0 && keepsOldItems();
  const hasOtherPosition = (): boolean => {
    if (!isComputed) return position !== state.instanceOf(scope.key).loopCounter;
    const other = item.atPosition?.(body.after);
    // A sequential loop whose list ends before the position takes no further item.
    return (isRepeated || other !== undefined) && textOf(scope, other) !== textOf(scope, newItem);
  };
  const readsByPosition = isRepeated || loopOf(scope)?.isSequential === true;
  const isShifted = whole !== undefined && readsByPosition && !keepsOldItems() && hasOtherPosition();
  // Only edits of single rows say where a row has gone. Otherwise the collection is selected anew for all items alike.
  const isReselected = ofList === undefined || (ofList.isReplaced && !isResized);
  // The report names a loop whose list gets another length, but nothing would show that one row has taken the place of another.
  const isDisplaced = (value: FeelValue): boolean =>
    keepsLength() && hasOtherPosition() && (isReselected || item.isListed?.(body.after, value) !== true);
  if (whole !== undefined && isComputed && !isRepeated && newItem !== undefined && isDisplaced(newItem)) {
    const whenForced = () => (isReselected ? item.atPosition?.(body.after) : newItem);
    const after = () => (isForced ? whenForced() : undefined);
    return { influence: whole, isMisplaced: isReordered || isShifted, before: () => oldItem, after };
  }
  const takesOtherRow = isShifted && isRepeated;
  return {
    influence: takesOtherRow ? whole : ofList && parts[0] && { ...ofList.influence, parts },
    isMisplaced: isReordered || missesChange || isShifted,
    before: () => oldItem,
    after: () => (missesChange ? oldItem : takesOtherRow ? item.atPosition?.(body.after) : newItem),
  };
}

/** The change of a list, sorted by rows. */
interface ListChange {
  readonly influence: Influence;
  readonly isReplaced: boolean;
  readonly removedRows: readonly number[];
  readonly partsByRow: ReadonlyMap<PathStep | undefined, readonly Part[]>;
}

/** The items of a loop share the view of its body, so the edits of a list are sorted once for all of them. */
const changesIn = memoize((_body: ChangedView) => new Map<readonly Link[], ListChange | undefined>());
const listLinksOf = memoize((link: Link): readonly Link[] => [{ ...link, passes: true }]);

function changeOf(links: readonly Link[], body: ChangedView): ListChange | undefined {
  const known = changesIn(body);
  if (known.has(links)) return known.get(links);
  const influence = influenceOn(links, body.reached);
  const partsByRow = groupBy(influence?.parts ?? [], ({ path }) => path[0]);
  const ofList = partsByRow.get(undefined) ?? [];
  const removedRows = ofList.flatMap(({ removedItem }) => removedItem ?? []);
  const change = influence && {
    influence,
    isReplaced: ofList.length > removedRows.length,
    removedRows,
    partsByRow,
  };
  known.set(links, change);
  return change;
}

/**
 * Whether each row that a sequential loop has started is still at its position in the collection. Edits of single rows prove
 * that, even if a value has gone from one row to another, which looks like a move.
 */
function keepsStartedRows(
  scope: ElementContext,
  item: Copy,
  body: ChangedView,
  { link }: Row,
  change: ListChange | undefined,
): boolean {
  const [oldRows, rows] = [body.before, body.after].map((view) => listAt(link.source, view));
  if (change?.isReplaced !== false || oldRows === undefined || rows === undefined) return false;
  const [started = [], edited = []] = [body.before, body.after].map((view) => item.itemsSoFar?.(view));
  const onlyPositionIn = (list: FeelList, value: FeelValue | undefined): number | undefined => {
    const positions = positionsIn(scope, list).get(textOf(scope, value));
    return positions?.length === 1 ? positions[0] : undefined;
  };
  return started.every((value, index) => {
    const [from, to] = [onlyPositionIn(oldRows, value), onlyPositionIn(rows, edited[index])];
    return (
      from !== undefined && to !== undefined && followRow({ link, position: from }, change).position === to
    );
  });
}

/** In a list of another length, only an unchanged row is recognized. */
function positionOfEqualRow(
  scope: ElementContext,
  { position }: Row,
  item: FeelValue | undefined,
  rows: FeelList | undefined,
  isForced: boolean,
): number | undefined {
  const equal = (rows && positionsIn(scope, rows).get(textOf(scope, item))) ?? [];
  return equal.includes(position) ? position : (equal[0] ?? (isForced ? position : undefined));
}

/** The edited parts of a row, and its position once other rows are removed. */
function followRow(
  { position }: Row,
  change: ListChange | undefined,
): { readonly parts: readonly Part[]; readonly position: number | undefined } {
  const { removedRows = [], partsByRow } = change ?? {};
  if (removedRows.includes(position)) return { parts: [WHOLE], position: undefined };
  return {
    parts: partsByRow?.get(position)?.map((part) => ({ ...part, path: part.path.slice(1) })) ?? [],
    position: position - removedRows.filter((each) => each < position).length,
  };
}
