/**
 * While a loop runs, its lists keep their length and their order (spec 13 §9.7). JSON gives a row no identity, so a change that
 * could have moved a row is rejected, and nothing is guessed.
 */
import { MAX_PATH_STEPS, memoize } from '@grevy/protocol';
import type { LoopFault, LoopProblem } from '@grevy/protocol/correction-reason';
import type { JsonTree } from '@grevy/protocol/json-tree';
import { formatVariablePath, type VariablePath } from '@grevy/protocol/variable-path';
import { areEqual } from '../edited-values.js';
import { repeatsActivation, scopesAround } from '../failed-step.js';
import { linksOfExpression, linksOfSource, overlap, type Part } from '../links.js';
import { type Body, keepsPositions } from '../loops/loop-rows.js';
import { readsByPosition, usesPositions } from '../loops/positional-lists.js';
import { originsOf } from '../origins.js';
import { treeOf } from '../parsed-variables.js';
import type { ChangePlan } from '../plan/change-plan.js';
import type { ChangedLoop } from '../plan/changed-loop.js';
import { type ChangedView, influenceOn, type ReachedVariable } from '../plan/reached-variables.js';

interface BrokenList {
  readonly path: VariablePath;
  /** The list before the change. */
  readonly rows: JsonTree;
  readonly problem: LoopProblem;
}

export function findLoopFault(plan: ChangePlan): LoopFault | undefined {
  for (const { body, written } of plan.runningLoops) {
    const { id, loop: characteristics } = body.element;
    const sources = linksOfExpression(characteristics.inputCollection).map(({ source }) => source);
    const loop = plan.loops.get(body.key);
    const broken = [...written.values()]
      .flatMap(brokenListsOf)
      .find(
        ({ path, rows }) =>
          sources.some((source) => overlap(source, path)) || readsByPosition(body, path, rows),
      );
    const hidden = listBehindOutput(plan, body);
    const former = formerListOf(plan, body, written);
    const problem =
      broken?.problem ??
      (hidden && 'OUTPUT') ??
      (former && 'MIGRATED') ??
      (loop && (selectionProblem(loop) ?? itemsProblem(loop)));
    const path =
      broken?.path ??
      hidden ??
      former ??
      loop?.editedRows[0]?.list ??
      sources.find(([name]) => written.has(name));
    if (problem === undefined || path === undefined) continue;
    const name = characteristics.inputElement ?? id;
    const list = formatVariablePath(asGiven(plan, body, path));
    return { kind: 'KEPT_LOOP_ITEM', stepId: id, name, problem, list };
  }
  return undefined;
}

/** Returns the path of a loop's list within the request's own variables, because the request's scope may not see a local copy. */
function asGiven({ request }: ChangePlan, { processing, key }: Body, list: VariablePath): VariablePath {
  const isGiven = ([name]: VariablePath) => request.given.some((variable) => variable.name === name);
  if (isGiven(list)) return list;
  const origins = originsOf(scopesAround(processing, key), list);
  return origins.find(({ path, dataSteps }) => dataSteps === 0 && isGiven(path))?.path ?? list;
}

/** Returns the changed list of a loop whose output collection has the same name, and so hides that list from the items. */
function listBehindOutput(
  { scopes }: ChangePlan,
  { key, element: { loop } }: Body,
): VariablePath | undefined {
  const [name = '', planned] = [loop.output?.collection, scopes.get(key)];
  const isRead = linksOfExpression(loop.inputCollection).some(({ source }) => source[0] === name);
  return isRead && planned?.isRefreshed === true && planned.around.reached.has(name) ? [name] : undefined;
}

/** Returns a changed list from which a migrated loop has taken its items, but which its present input collection does not read. */
function formerListOf(
  { scopes }: ChangePlan,
  { processing: { state }, key, element }: Body,
  written: ChangedView['reached'],
): VariablePath | undefined {
  const kept = state.instanceOf(key).keptDeclarations.find(({ property }) => property === 'INPUT_COLLECTION');
  if (kept === undefined || !state.inputCollections.has(key) || scopes.get(key)?.isRefreshed !== true)
    return undefined;
  const present = linksOfExpression(element.loop.inputCollection);
  return linksOfSource(kept.text.slice(1)).find(
    (link) => influenceOn([link], written) && !present.some(({ source }) => overlap(source, link.source)),
  )?.source;
}

/** Returns the lists in a variable that may lose their length or their order. The lists inside rows belong to those rows. */
const brokenListsOf = memoize(
  ({ scope, name, previous, value, uncovered, parts, edits }: ReachedVariable) => {
    const broken: BrokenList[] = [];
    const visit = (path: VariablePath, before?: JsonTree, after?: JsonTree): void => {
      const steps = path.slice(1);
      const own = parts.flatMap((part) =>
        overlap(part.path, steps) ? { ...part, path: part.path.slice(steps.length) } : [],
      );
      if (own.length === 0 || path.length > MAX_PATH_STEPS) return;
      if (before?.isObject === true)
        for (const [field, child] of before.children)
          visit([...path, field], child, after?.children.get(field));
      if (before?.isList !== true) return;
      if (after?.isList !== true || after.children.size !== before.children.size)
        broken.push({ path, rows: before, problem: 'LENGTH' });
      else if (mayMoveRows(before, after, own, edits !== undefined))
        broken.push({ path, rows: before, problem: 'ORDER' });
    };
    visit([name], treeOf(scope.processing, previous), treeOf(scope.processing, value ?? uncovered));
    return broken;
  },
);

/** Whether a change replaces several rows of a list. An edit inside a row replaces none, because its path names the row. */
function mayMoveRows(before: JsonTree, after: JsonTree, parts: readonly Part[], isGiven: boolean): boolean {
  const byPosition = Map.groupBy(parts, ({ path }) => path[0]);
  const ofList = byPosition.get(undefined) ?? [];
  const replaced = [...before.children].flatMap(([position, row]) => {
    const [own, next] = [byPosition.get(position) ?? [], after.children.get(position)];
    if (next === undefined || !(ofList.length > 0 || own.some(({ path }) => path.length === 1))) return [];
    // A row with an overwritten mask counts as different, because the outcome would otherwise confirm a guess of its value.
    const isHidden = [...own, ...(isGiven ? ofList : [])].some(({ overwritesMask }) => overwritesMask);
    return isHidden || !areEqual(row, next) ? { row, next, isHidden } : [];
  });
  if (replaced.length <= 1) return false;
  // A number or a string has no inside, so the paths may name several such rows, unless these exchange their values.
  const old = new Set(replaced.map(({ row }) => row.text));
  return (
    ofList.length > 0 ||
    replaced.some(({ row, next, isHidden }) => row.isObject || row.isList || isHidden || old.has(next.text))
  );
}

/** Checks the input collection, which an edit inside a row can change too, for example if the collection is filtered or sorted. */
function selectionProblem(loop: ChangedLoop): LoopProblem | undefined {
  const { body, before, after, editedRows } = loop;
  const expected = before.selected.map((row) => loop.changeOf(row)?.after ?? row.text);
  const actual = after.selected.map(({ text }) => text);
  if (!haveSameTexts(expected, actual)) return 'SELECTION';
  if (String(expected) !== String(actual) && (readsAgain(loop) || usesPositions(body))) return 'SELECTION';
  const computed = editedRows.filter(({ list }) => list === undefined);
  const isExchange = haveSameTexts(
    computed.map(({ text }) => text),
    computed.map((row) => row.after ?? ''),
  );
  return computed.length > 1 && (isExchange || !keepsPositions(body.element.loop)) ? 'SELECTION' : undefined;
}

function haveSameTexts(one: readonly string[], other: readonly string[]): boolean {
  return String(one.toSorted()) === String(other.toSorted());
}

/** Whether a loop will evaluate its collection again. Any other loop keeps the order in which it has started. */
function readsAgain({ body, before, stored }: ChangedLoop): boolean {
  if (stored !== undefined) return stored.isTooLarge;
  return (
    body.element.loop.isSequential ||
    before.items.some(({ phase }) => phase === 'waiting') ||
    [...body.processing.state.childrenOf(body.key)].some(({ key }) => repeatsActivation({ ...body, key }))
  );
}

/** Checks that the edited rows find their items. A worker or an unchecked update may have changed the list since the loop began. */
function itemsProblem(loop: ChangedLoop): LoopProblem | undefined {
  const { before, editedRows, stored, isRefreshed } = loop;
  if (!isRefreshed || editedRows.length === 0) return undefined;
  const known = new Set(before.items.map(({ row, isCertain }) => isCertain && loop.changeOf(row)));
  const hasUnknownRow = editedRows.some((row) => !known.has(row));
  const isMissed = before.items.some((item, index) => {
    if (item.phase === 'finished') return false;
    // A collection that is too large to be stored is evaluated again as a whole (ADR 271).
    if (stored?.isTooLarge === true)
      return (
        !item.isCertain ||
        item.row !== before.selected[index] ||
        before.items.length !== before.selected.length
      );
    if (item.row === undefined) return hasUnknownRow;
    return stored !== undefined && item.phase === 'waiting' && loop.refreshed(item) === undefined;
  });
  return isMissed ? 'UNMATCHED' : undefined;
}
