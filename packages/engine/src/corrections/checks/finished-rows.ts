/** Recognizes a correction that edits only rows which a running loop has finished (spec 13 §9.7). */
import type { CorrectionReason, NamedRows } from '@grevy/protocol/correction-reason';
import { formatVariablePath, isWithin } from '@grevy/protocol/variable-path';
import { MAX_NAMED_ROWS } from '../../limits.js';
import { differencesOf } from '../differences.js';
import { scopesAround } from '../failed-step.js';
import { originsOf } from '../origins.js';
import { treeOf } from '../parsed-variables.js';
import type { ChangePlan } from '../plan/change-plan.js';
import type { ChangedLoop, ChangedRow } from '../plan/changed-loop.js';

/** Names rows by their positions, and never by their values, which may be masked. */
export function namedRows(problem: NamedRows['problem'], rows: readonly ChangedRow[]): NamedRows {
  const names = rows
    .toSorted((one, other) => one.position - other.position)
    .slice(0, MAX_NAMED_ROWS)
    .map(({ list, position }) => (list ? formatVariablePath([...list, position]) : `item ${position}`));
  return { problem, names, count: rows.length };
}

/**
 * Finds a correction that overwrites a masked value in a finished item of a multi-instance activity, but does not change the item
 * that has failed. Such a correction is rejected, because its sender cannot see the old value and so could not restore it.
 */
export function findOverwrittenMask(plan: ChangePlan): CorrectionReason | undefined {
  for (const loop of plan.loops.values()) {
    const rows = loop.editedRows.filter(({ parts }) => parts.some(({ overwritesMask }) => overwritesMask));
    if (rows.length > 0 && missesFailedItems(plan, loop))
      return { kind: 'MASKED_ROW', stepId: loop.body.element.id, rows: namedRows('FINISHED', rows) };
  }
  return undefined;
}

/**
 * Whether a correction of a multi-instance activity's input collection edits only the items of finished iterations. The failed
 * iterations would then be retried with the same inputs as before.
 */
export function missesFailedItems(
  plan: ChangePlan,
  { body, editedRows, finishedRows }: ChangedLoop,
): boolean {
  const { list, position = 0 } = editedRows[0] ?? {};
  if (editedRows.length === 0 || finishedRows.length < editedRows.length) return false;
  const inside = plan.request.steps.flatMap(({ callers, scopes }) => {
    const all = [...callers, ...scopes];
    const at = all.findIndex(({ key }) => key === body.key);
    return at < 0 ? [] : all.slice(at + 1).flatMap(({ key }) => plan.scopes.get(key) ?? []);
  });
  // The local variables of a called process are skipped. They were copied from the caller without a mapping, so they do not count
  // as inputs.
  const inputs = inside.flatMap(({ scope, own, repeatedInputs }) =>
    scope.element.elementType === 'PROCESS' ? [] : [...own, ...repeatedInputs],
  );
  const changesInput = inputs.some(
    ({ previous, value, parts }) => value !== previous || parts.some(({ overwritesMask }) => overwritesMask),
  );
  if (inside.length === 0 || changesInput) return false;
  // If an expression computes the input collection, it is unknown which part of which variable holds the items. A request that
  // changes just one variable is assumed to edit the items. No such assumption is made if it changes several variables.
  if (list === undefined) return plan.request.given.length === 1;
  const [origin] = originsOf(scopesAround(body.processing, body.key), [...list, position]);
  const ofList = typeof origin?.path.at(-1) === 'number' ? origin.path.slice(0, -1) : (origin?.path ?? list);
  return plan.request.given.every(({ name, previous, value }) =>
    [...differencesOf(treeOf(body.processing, previous), treeOf(body.processing, value), [name])].every(
      ({ path }) => isWithin(path, ofList),
    ),
  );
}
