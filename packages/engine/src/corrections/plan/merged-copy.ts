/**
 * When a variable is corrected, updates the variables that mappings have computed from it. The parts of such a variable that the
 * correction does not affect, such as a generated ID or a worker's progress, are kept (spec 13 §9.7).
 */
import { type JsonText, MAX_PATH_STEPS } from '@grevy/protocol';
import type { JsonTree } from '@grevy/protocol/json-tree';
import type { PathStep } from '@grevy/protocol/variable-path';
import { type Part, WHOLE } from '../links.js';

/**
 * Signals that a mapped variable and its source have both changed at the same path, so that a person must decide which value is
 * right.
 */
export const CONFLICT = Symbol('conflict');

/**
 * Three versions of a mapped variable: its stored value, and the results of its mapping before and after the correction.
 * Undefined stands for no value.
 */
export interface Versions {
  readonly current: JsonTree | undefined;
  readonly before: JsonTree | undefined;
  readonly after: JsonTree | undefined;
}

/**
 * Updates a variable that a mapping has computed, after its source variable was corrected. Returns the new value, or CONFLICT.
 * @param isRepeated whether the source variable already had the corrected value. The computed variable may then be based on a
 * value older than `versions.before`.
 */
export function mergedCopy(
  versions: Versions,
  parts: readonly Part[],
  isRepeated: boolean,
  depth = 0,
): JsonText | undefined | typeof CONFLICT {
  const { current, before, after } = versions;
  if (current?.text === after?.text) return current?.text;
  const isWhole = parts.some(({ path }) => path.length <= depth);
  const steps = isWhole ? stepsOf(versions) : parts.flatMap(({ path }) => path[depth] ?? []);
  if (isWhole || current === undefined || !haveOneShape(versions) || depth === MAX_PATH_STEPS) {
    if (current?.text === before?.text) return after?.text;
    if (before?.text === after?.text && !isRepeated) return current?.text;
    if (current === undefined || !haveOneShape(versions) || depth === MAX_PATH_STEPS) return CONFLICT;
  }
  const partsByStep = Map.groupBy(parts, ({ path }) => path[depth]);
  const children = new Map<PathStep, JsonText | undefined>();
  for (const step of new Set(steps)) {
    const inner = {
      current: current.children.get(step),
      before: before?.children.get(step),
      after: after?.children.get(step),
    };
    // If the mapping produces this field neither before nor after the correction, a worker must have added it. Such a field is
    // kept.
    if (inner.before === undefined && inner.after === undefined && isWhole) continue;
    const child = mergedCopy(inner, isWhole ? [WHOLE] : (partsByStep.get(step) ?? []), isRepeated, depth + 1);
    if (child === CONFLICT) return CONFLICT;
    children.set(step, child);
  }
  return current.with(children);
}

/** Whether all versions are objects, or lists of one length, whose items can be compared by position. */
function haveOneShape({ current, before, after }: Versions): boolean {
  return [before, after].every((other) =>
    current?.isList === true
      ? other?.isList === true && other.children.size === current.children.size
      : current?.isObject === true && other?.isObject === true,
  );
}

function stepsOf({ before, after }: Versions): readonly PathStep[] {
  return [...(before?.children.keys() ?? []), ...(after?.children.keys() ?? [])];
}
