/** Applies edits by path to the stored values of variables (spec 13 §9.7). */
import { fromJson, same } from '@grevy/feel';
import { type JsonText, type Key, MAX_PATH_STEPS, NO_JSON, type VariableEdit } from '@grevy/protocol';
import type { CorrectionReason, PathProblem } from '@grevy/protocol/correction-reason';
import { groupBy } from '@grevy/protocol/group-by';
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
  /** Undefined removes the value. */
  readonly value: JsonText | undefined;
  readonly expected?: JsonText | undefined;
  /** In the command's `edits`; undefined for a whole variable. */
  readonly index?: number | undefined;
}

/** A variable with the edits that refer to it. */
export interface EditedVariable {
  readonly scope: ElementContext;
  readonly name: string;
  readonly previous: JsonText | undefined;
  readonly edits: readonly Edit[];
}

export interface GivenVariable extends EditedVariable {
  /** Undefined if the variable is removed. */
  readonly value: JsonText | undefined;
}

export interface ScopedEdit extends Edit {
  /** `NO_KEY` if the sender has named no scope. */
  readonly scopeKey: Key;
}

export function readEdits(edits: readonly VariableEdit[]): readonly ScopedEdit[] | Rejection {
  const read: ScopedEdit[] = [];
  const textOf = (json: JsonText) => (json === NO_JSON ? undefined : json);
  for (const [index, { path, value, expected, scopeKey }] of edits.entries()) {
    const parsed = parseVariablePath(path);
    if (!parsed.ok) return new Rejection('INVALID_ARGUMENT', parsed.message);
    read.push({ path: parsed.path, value: textOf(value), expected: textOf(expected), index, scopeKey });
  }
  return read;
}

export function valueAt(
  { scope, previous }: Pick<EditedVariable, 'scope' | 'previous'>,
  path: VariablePath,
): JsonText | undefined {
  return treeOf(scope.processing, previous)?.at(path.slice(1))?.text;
}

export function applyEdits(
  variables: Iterable<EditedVariable>,
): readonly GivenVariable[] | CorrectionRejection {
  const given: GivenVariable[] = [];
  for (const variable of variables) {
    const { scope, previous, edits } = variable;
    const tree = treeOf(scope.processing, previous);
    const outdated = edits.find(
      ({ path, expected }) =>
        expected !== undefined && !areEqual(tree?.at(path.slice(1)), new JsonTree(expected)),
    );
    if (outdated !== undefined)
      return new CorrectionRejection({ kind: 'UNEXPECTED_VALUE', path: formatVariablePath(outdated.path) });
    const value = edited(tree, edits, 1);
    if (typeof value === 'object') return new CorrectionRejection(value);
    given.push({ ...variable, value });
  }
  return given;
}

/** @param depth the number of steps that all paths share, and that lead to `tree` */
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
  for (const [step = '', inner] of groupBy(edits, ({ path }) => path[depth])) {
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

/** A client that has parsed a value may send `10.0` back as `10`, and its fields in another order. */
function areEqual(stored: JsonTree | undefined, expected: JsonTree, depth = 0): boolean {
  if (stored === undefined || depth > MAX_PATH_STEPS || stored.text === expected.text)
    return stored?.text === expected.text;
  if (stored.isList !== expected.isList || stored.isObject !== expected.isObject) return false;
  if (!stored.isList && !stored.isObject) return same(fromJson(stored.text), fromJson(expected.text));
  return (
    stored.children.size === expected.children.size &&
    [...expected.children].every(([step, child]) => areEqual(stored.children.get(step), child, depth + 1))
  );
}
