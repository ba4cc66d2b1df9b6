/** Applies edits by path to the stored values of variables (spec 13 §9.7). */
import { fromJson, same } from '@grevy/feel';
import {
  documentEntries,
  type JsonText,
  type Key,
  MAX_PATH_STEPS,
  NO_JSON,
  NO_KEY,
  type ValueOf,
} from '@grevy/protocol';
import type { CorrectionReason, PathProblem } from '@grevy/protocol/correction-reason';
import { JsonTree } from '@grevy/protocol/json-tree';
import {
  formatVariablePath,
  parseVariablePath,
  type PathStep,
  type VariablePath,
} from '@grevy/protocol/variable-path';
import type { ElementContext } from '../elements/element.js';
import { Rejection } from '../kernel/rejection.js';
import { treeOf } from './parsed-variables.js';
import { CorrectionRejection } from './rejection.js';

export interface Edit {
  readonly path: VariablePath;
  /** The new value, or undefined to remove the value. */
  readonly value: JsonText | undefined;
  readonly expected?: JsonText | undefined;
  /** The index in the command's `edits`, or undefined for a whole variable. */
  readonly index?: number | undefined;
  /** Whether this is only an expectation, whose `value` is not written. */
  readonly comparesOnly?: boolean;
  /** The whole variable as the client sent it. It may contain placeholders for masked values, which are replaced in `value`. */
  readonly sent?: JsonText | undefined;
  /** The scope that the sender has named, or `NO_KEY` if there is none. */
  readonly scopeKey?: Key;
}

/** A variable with the edits that refer to it. */
export interface EditedVariable {
  readonly scope: ElementContext;
  readonly name: string;
  readonly previous: JsonText | undefined;
  readonly edits: readonly Edit[];
}

export interface GivenVariable extends EditedVariable {
  /** The variable's new value, or undefined if it is removed. */
  readonly value: JsonText | undefined;
}

export interface ScopedEdit extends Edit {
  readonly scopeKey: Key;
}

/** The variables that a request changes, and those that it only compares. */
export interface Edits {
  readonly given: readonly GivenVariable[];
  readonly compared: readonly TargetedEdit[];
}

/** Reads the edits of a request. A whole variable becomes an edit of a top-level path. */
export function readEdits(request: ValueOf<'VARIABLE_DOCUMENT'>): readonly ScopedEdit[] | Rejection {
  const read: ScopedEdit[] = [];
  const textOf = (json: JsonText) => (json === NO_JSON ? undefined : json);
  for (const [index, edit] of request.edits.entries()) {
    const parsed = parseVariablePath(edit.path);
    if (!parsed.ok) return new Rejection('INVALID_ARGUMENT', parsed.message);
    read.push({
      ...edit,
      path: parsed.path,
      value: textOf(edit.value),
      expected: textOf(edit.expected),
      index,
    });
  }
  for (const { scopeKey, variables } of [{ ...request, scopeKey: NO_KEY }, ...request.localVariables])
    for (const [name, value] of documentEntries(variables)) read.push({ path: [name], value, scopeKey });
  return read;
}

/** An edit with the variable that it refers to. */
export interface TargetedEdit extends Pick<EditedVariable, 'scope' | 'previous'> {
  readonly edit: ScopedEdit;
}

/** Compares the expected values, and applies the edits to copies of the stored values. */
export function applyEdits(all: readonly TargetedEdit[]): Edits | CorrectionRejection {
  for (const { scope, previous, edit } of all) {
    const stored = treeOf(scope.processing, previous)?.at(edit.path.slice(1));
    if (edit.expected !== undefined && !areEqual(stored, new JsonTree(edit.expected)))
      return new CorrectionRejection({ kind: 'UNEXPECTED_VALUE', path: formatVariablePath(edit.path) });
  }
  const changing = all.filter(({ edit }) => edit.comparesOnly !== true);
  const given: GivenVariable[] = [];
  for (const group of Map.groupBy(changing, ({ scope, edit }) => `${scope.key} ${edit.path[0]}`).values()) {
    for (const { scope, previous, edit } of group.slice(0, 1)) {
      const variable = { scope, name: edit.path[0], previous, edits: group.map((each) => each.edit) };
      const value = editedValue(variable);
      if (typeof value === 'object') return new CorrectionRejection(value);
      given.push({ ...variable, value });
    }
  }
  return { given, compared: all.filter(({ edit }) => edit.comparesOnly === true) };
}

export function valueAt(
  { scope, previous }: Pick<EditedVariable, 'scope' | 'previous'>,
  path: VariablePath,
): JsonText | undefined {
  return treeOf(scope.processing, previous)?.at(path.slice(1))?.text;
}

/** Returns the value after the edits, undefined if the variable is removed, or the reason why an edit is invalid. */
export function editedValue({
  scope,
  previous,
  edits,
}: Omit<EditedVariable, 'name'>): JsonText | undefined | CorrectionReason {
  return edited(treeOf(scope.processing, previous), edits, 1);
}

/**
 * Applies edits to one node of a value.
 * @param depth the number of steps that all paths share, and that lead to `tree`
 */
function edited(
  tree: JsonTree | undefined,
  edits: readonly Edit[],
  depth: number,
): JsonText | undefined | CorrectionReason {
  const invalid = ({ path }: Edit, problem: PathProblem, length = depth): CorrectionReason => ({
    kind: 'INVALID_PATH',
    path: formatVariablePath(path),
    part: formatVariablePath(path.slice(0, length)),
    problem,
  });
  const whole = edits.find(({ path }) => path.length === depth);
  if (whole !== undefined) {
    const other = edits.find((edit) => edit !== whole);
    if (other === undefined)
      return whole.value ?? (tree === undefined ? invalid(whole, 'MISSING') : undefined);
    const [path, otherPath] = [formatVariablePath(whole.path), formatVariablePath(other.path)];
    return { kind: 'OVERLAPPING_EDITS', path, otherPath };
  }
  const children = new Map<PathStep, JsonText | undefined>();
  for (const [step = '', inner] of Map.groupBy(edits, ({ path }) => path[depth])) {
    const [first] = inner;
    if (first === undefined) continue;
    if (tree === undefined) return invalid(first, 'MISSING');
    if (typeof step === 'string' && !tree.isObject) return invalid(first, 'NOT_AN_OBJECT');
    if (typeof step === 'number' && !tree.isList) return invalid(first, 'NOT_A_LIST');
    if (typeof step === 'number' && !tree.children.has(step)) return invalid(first, 'BEYOND_LIST', depth + 1);
    const child = edited(tree.children.get(step), inner, depth + 1);
    if (typeof child === 'object') return child;
    children.set(step, child);
  }
  return tree?.with(children);
}

/** Compares values by meaning, because a client may send `10.0` back as `10`, and fields in another order. */
export function areEqual(stored: JsonTree | undefined, expected: JsonTree, depth = 0): boolean {
  if (stored === undefined || depth > MAX_PATH_STEPS || stored.text === expected.text)
    return stored?.text === expected.text;
  if (stored.isList !== expected.isList || stored.isObject !== expected.isObject) return false;
  if (!stored.isList && !stored.isObject) return same(fromJson(stored.text), fromJson(expected.text));
  return (
    stored.children.size === expected.children.size &&
    [...expected.children].every(([step, child]) => areEqual(stored.children.get(step), child, depth + 1))
  );
}
