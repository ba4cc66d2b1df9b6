/**
 * Lists the single values in the inputs and variables of a failed element, so that a user can choose which one to correct (spec
 * 13 §9.7).
 */
import type { CorrectedStep, EditableField, StepInput } from '@grevy/api';
import { isConnectorType } from '@grevy/api/connector-types';
import { keyToText, MAX_PATH_STEPS } from '@grevy/protocol';
import type { ReportedField, ReportedPart, ReportedStep } from '@grevy/protocol/correction-report';
import type { JsonTree } from '@grevy/protocol/json-tree';
import { formatVariablePath, isWithin, type PathStep } from '@grevy/protocol/variable-path';
import { MAX_SHOWN_STEP_VALUES } from '../limits.js';
import { HIDDEN, type ShownVariable } from './shown-variables.js';

type Path = readonly PathStep[];

interface Leaf {
  readonly variable: ShownVariable;
  readonly path: Path;
}

const CREDENTIAL =
  /^(?:authentication|authorization|connection|credentials?|password|(?:client)?secret|(?:access|api|auth|bearer)?[-_]?token|(?:x-)?(?:api|access|secret)[-_]?key)$/i;
const URL_OR_SECRET = /^"(?:[a-z][a-z\d+.:-]*:\/\/|.*(?:camunda\.secrets\.|\{\{\s*secrets\.))/is;

/**
 * Describes one failed element to the caller of a variable correction: its inputs, the fields that it reads, and its local copies
 * of variables.
 * @param hidesEquality if true, a masked input is reported as changed whenever the request sets it. The response then does not
 * reveal whether the new value equals the hidden one.
 */
export function shownStep(
  step: ReportedStep,
  variables: readonly (ShownVariable | undefined)[],
  hidesEquality: boolean,
): CorrectedStep {
  const isConnector = isConnectorType(step.jobType);
  let { isIncomplete } = step;
  /**
   * Converts the leaf values of variables to items of the response, without duplicates. It stops after `MAX_SHOWN_STEP_VALUES`
   * items, so a large variable costs no more than a small one.
   */
  const collect = <Item>(
    leaves: Iterable<Leaf>,
    itemOf: (leaf: Leaf) => Item | undefined,
    into = new Map<string, Item>(),
  ) => {
    for (const leaf of leaves) {
      const id = `${leaf.variable.scopeKey} ${pathOf(leaf)}`;
      const item = into.has(id) ? undefined : itemOf(leaf);
      if (item === undefined) continue;
      if (into.size === MAX_SHOWN_STEP_VALUES) {
        isIncomplete = true;
        break;
      }
      into.set(id, item);
    }
    return into;
  };
  function* leavesOf<Part extends ReportedPart>(
    parts: readonly Part[],
    expand: (variable: ShownVariable, part: Part) => Iterable<Path>,
  ): Generator<Leaf> {
    for (const part of parts) {
      const variable = variables[part.variable];
      if (variable === undefined) isIncomplete = true;
      // Skip the local variable `error` of a failed job, which holds the response of the called service.
      else if (!(
        variable.name === 'error' &&
        variable.scopeKey === step.elementInstanceKey &&
        step.jobType !== ''
      ))
        for (const path of expand(variable, part)) yield { variable, path };
    }
  }
  const isOffered = (leaf: Leaf) => !isConnector || !(isCredential(leaf) || isAddress(leaf));

  const changed = collect(
    leavesOf(step.inputs, (variable, { path }) => inputPaths(variable, path, true)),
    (leaf) => {
      const input = inputAt(leaf, hidesEquality);
      return input.isChanged && !(isConnector && isCredential(leaf)) ? input : undefined;
    },
  );
  // For a connector task, only its local variables are listed, because a connector reads nothing but its mapped inputs.
  const inputs = collect(
    leavesOf(step.inputs, (variable, { path }) =>
      isConnector && variable.scopeKey !== step.elementInstanceKey ? [] : inputPaths(variable, path, false),
    ),
    (leaf) => (isOffered(leaf) ? inputAt(leaf, hidesEquality) : undefined),
    changed,
  );
  const read = step.fields.filter(
    ({ input }) => !isConnector || (input.length > 0 && !input.some(isCredentialName)),
  );
  const offered = (leaf: Leaf) => (isOffered(leaf) ? fieldAt(leaf) : undefined);
  const fields = collect(
    leavesOf(read, (variable, field) => fieldPaths(variable, field, listsWithRow(read, field))),
    offered,
  );
  const copies = collect(
    leavesOf(step.copies, (variable) => valuePaths(variable, [], [])),
    offered,
  );
  return {
    incidentKey: keyToText(step.incidentKey),
    elementId: step.elementId,
    elementInstanceKey: keyToText(step.elementInstanceKey),
    inputs: [...inputs.values()],
    fields: [...fields.values()],
    copies: [...copies.values()],
    isIncomplete,
  };
}

function pathOf({ variable, path }: Leaf): string {
  return formatVariablePath([variable.name, ...path]);
}

function isCredentialName(step: PathStep): boolean {
  return CREDENTIAL.test(String(step));
}

function isCredential({ variable, path }: Leaf): boolean {
  return [variable.name, ...path].some(isCredentialName);
}

function isAddress({ variable, path }: Leaf): boolean {
  return (
    (variable.name === 'url' && path.length === 0) ||
    URL_OR_SECRET.test(variable.before.real?.at(path)?.text ?? '')
  );
}

/**
 * Yields the path of each single value within an input. An object or a list that is created, removed or hidden counts as one
 * value.
 */
function* inputPaths(
  variable: ShownVariable,
  path: Path,
  skipsUnchanged: boolean,
): Generator<Path, void, undefined> {
  const { before, after, reached } = variable;
  if (skipsUnchanged && !reached.some((part) => isWithin(path, part) || isWithin(part, path))) return;
  const [old, next] = [before.shown?.at(path), after.shown?.at(path)];
  const isParentOpen = path.length === 0 || isOpen(before.shown?.at(path.slice(0, -1)));
  // The caller sees no value at this path. If the value exists but is masked, the path is yielded anyway. In all other cases the
  // parent path is used instead: the value is missing, or the path selects a field from every item of a list.
  if (
    old === undefined &&
    !(isParentOpen && fits(before.shown?.at(path.slice(0, -1)), path.at(-1))) &&
    path.length > 0
  )
    return yield* before.real?.at(path) === undefined
      ? inputPaths(variable, path.slice(0, -1), skipsUnchanged)
      : [path];
  const steps = new Set([...(old?.children.keys() ?? []), ...(next?.children.keys() ?? [])]);
  if (
    !isOpen(old) ||
    !isOpen(next) ||
    old.isList !== next.isList ||
    steps.size === 0 ||
    path.length >= MAX_PATH_STEPS - 1
  )
    return yield path;
  for (const step of steps) yield* inputPaths(variable, [...path, step], skipsUnchanged);
}

function isOpen(tree: JsonTree | undefined): tree is JsonTree {
  return tree !== undefined && (tree.isObject || tree.isList);
}

function fits(parent: JsonTree | undefined, step: PathStep | undefined): boolean {
  return parent?.isList === (typeof step === 'number');
}

function inputAt(leaf: Leaf, hidesEquality: boolean): StepInput {
  const { variable, path } = leaf;
  const { before, after, reached } = variable;
  const isMasked = before.isMaskedAt(path);
  const isChanged =
    isMasked && hidesEquality
      ? reached.some((part) => isWithin(path, part) || isWithin(part, path))
      : before.real?.at(path)?.text !== after.real?.at(path)?.text;
  const old = before.textAt(path) ?? null;
  const next = after.textAt(path) ?? null;
  // If the old value is masked, its replacement is hidden from the caller too.
  return {
    path: pathOf(leaf),
    before: old,
    after: !isChanged ? old : isMasked && next !== null ? HIDDEN : next,
    isChanged,
  };
}

/**
 * Returns the paths of the input collections of a failed multi-instance iteration. The user is offered only the iteration's own
 * item for editing, so the other items of these lists are skipped.
 */
function listsWithRow(fields: readonly ReportedField[], field: ReportedField): readonly Path[] {
  if (field.input.length > 0) return [];
  return fields.flatMap(({ variable, path }) => {
    const row = path.findLastIndex((step) => typeof step === 'number');
    return variable === field.variable && row >= field.path.length ? [path.slice(0, row)] : [];
  });
}

/**
 * Yields the paths within the stored variable that a failed step reads for this field. A path stops at the first part that is
 * missing.
 */
function* fieldPaths(
  variable: ShownVariable,
  field: ReportedField,
  skipped: readonly Path[],
  at: Path = [],
  next = 0,
): Generator<Path, void, undefined> {
  const step = field.path[next];
  const real = variable.before.real?.at(at);
  if (step === undefined) return yield* valuePaths(variable, at, skipped);
  const isShown = isOpen(variable.before.shown?.at(at));
  if (!isOpen(real) || (!isShown && next >= field.namedSteps)) return yield at;
  if (fits(real, step)) return yield* fieldPaths(variable, field, skipped, [...at, step], next + 1);
  if (!real.isList || !isShown || at.length >= MAX_PATH_STEPS - 1) return yield at;
  for (const row of real.children.keys()) yield* fieldPaths(variable, field, skipped, [...at, row], next);
}

function* valuePaths(
  variable: ShownVariable,
  path: Path,
  skipped: readonly Path[],
): Generator<Path, void, undefined> {
  if (skipped.some((list) => isWithin(path, list))) return;
  const steps = [...(variable.before.shown?.at(path)?.children.keys() ?? [])];
  if (steps.length === 0 || path.length >= MAX_PATH_STEPS - 1) return yield path;
  for (const step of steps) yield* valuePaths(variable, [...path, step], skipped);
}

const TYPES_BY_FIRST_CHARACTER: Readonly<Record<string, EditableField['type']>> = {
  '"': 'STRING',
  '{': 'OBJECT',
  '[': 'LIST',
  t: 'BOOLEAN',
  f: 'BOOLEAN',
  n: 'NULL',
};

function fieldAt(leaf: Leaf): EditableField {
  const { variable, path } = leaf;
  const real = variable.before.real?.at(path)?.text;
  return {
    path: pathOf(leaf),
    scopeKey: keyToText(variable.scopeKey),
    elementId: variable.elementId,
    type: real === undefined ? 'MISSING' : (TYPES_BY_FIRST_CHARACTER[real.charAt(0)] ?? 'NUMBER'),
    value: variable.before.textAt(path) ?? null,
    isMasked: variable.before.isMaskedAt(path),
  };
}
