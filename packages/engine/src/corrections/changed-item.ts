/** Follows a change of a list into the item of one instance of its loop (spec 13 §9.7). */
import type { FeelValue } from '@grevy/feel';
import type { ElementContext } from '../elements/element.js';
import { type Copy, textOf } from './copies.js';
import { repeatsActivation } from './failed-step.js';
import { type Part, WHOLE } from './links.js';
import { listAt, loopOf, positionsIn, type Row, rowOf } from './loop-rows.js';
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
  const byPosition = (variables: ChangedView['before']) => item.atPosition?.(variables);
  const ofCollection = influenceOn(item.links, body.reached);
  const row = rowOf(scope, body.before);
  const before = () =>
    row === undefined ? byPosition(body.before) : listAt(row.link.source, body.before)?.[row.position - 1];
  // Only a computed collection can move rows without an edit saying so.
  const isReordered =
    ofCollection !== undefined && row?.link.passes !== true && item.mayRepeatItems?.(body.after) === true;
  const guarded = () => (isForced ? item.whenForced?.(body.after) : item.compute(body.after));
  const whole = ofCollection && { ...ofCollection, parts: [WHOLE] };
  if (row === undefined) {
    const isMisplaced =
      isReordered || (whole !== undefined && repeatsActivation(scope) && guarded() === undefined);
    return { influence: whole, isMisplaced, before, after: guarded };
  }

  const ofList = influenceOn([{ ...row.link, passes: true }], body.reached);
  if (ofList === undefined) return { influence: undefined, isMisplaced: isReordered, before, after: before };
  const [oldRows, rows] = [body.before, body.after].map((view) => listAt(row.link.source, view));
  const hasOtherLength = rows?.length !== oldRows?.length;
  const { parts, position } = ofList.parts.some(isReplacement)
    ? { parts: [WHOLE], position: positionInNewList() }
    : followRow(row, ofList.parts);
  const { state } = scope.processing;
  const keepsItems = state.inputCollections.has(scope.value.flowScopeKey);
  const takesPosition = repeatsActivation(scope) || loopOf(scope)?.isSequential === true;
  // A loop that has stored its items takes a corrected list only if that has the same length.
  const missesChange = keepsItems && hasOtherLength && repeatsActivation(scope) && parts.length > 0;
  const isShifted = !keepsItems && takesPosition && position !== row.position;
  const influence = isShifted && repeatsActivation(scope) ? whole : parts[0] && { ...ofList, parts };
  const after = () => {
    if (missesChange) return before();
    if (isShifted && repeatsActivation(scope)) return byPosition(body.after);
    return position === undefined ? undefined : rows?.[position - 1];
  };
  return { influence, isMisplaced: isReordered || missesChange || isShifted, before, after };

  /** A list of the same length keeps its positions. In another one, only an unchanged row is recognized. */
  function positionInNewList(): number | undefined {
    if (!hasOtherLength || rows === undefined) return row?.position;
    const equal = positionsIn(scope, rows).get(textOf(scope, before())) ?? [];
    return equal.find((each) => each === row?.position) ?? equal[0] ?? (isForced ? row?.position : undefined);
  }
}

function isReplacement({ path, removedItem }: Part): boolean {
  return path.length === 0 && removedItem === undefined;
}

/** The edited parts of a row, and its position once other rows are removed. */
function followRow(
  { position }: Row,
  ofList: readonly Part[],
): { readonly parts: readonly Part[]; readonly position: number | undefined } {
  const removed = ofList.flatMap(({ path, removedItem }) => (path.length === 0 ? (removedItem ?? []) : []));
  if (removed.includes(position)) return { parts: [WHOLE], position: undefined };
  return {
    parts: ofList.flatMap((part) => (part.path[0] === position ? { ...part, path: part.path.slice(1) } : [])),
    position: position - removed.filter((each) => each < position).length,
  };
}
