/**
 * Traces a value back through input mappings, multi-instance items and call activities to the original variables that it was
 * copied from (spec 13 §9.7).
 */
import { MAX_PATH_STEPS } from '@grevy/protocol';
import type { JsonTree } from '@grevy/protocol/json-tree';
import type { VariablePath } from '@grevy/protocol/variable-path';
import { passesVariable } from '../behaviours/activities/called-processes.js';
import { LOOP_COUNTER } from '../behaviours/activities/loop-input.js';
import type { ElementContext } from '../elements/element.js';
import { MAX_TRACED_PATHS } from '../limits.js';
import { variableOf } from '../state/variable-scopes.js';
import { type Copy, inputCopiesOf } from './copies.js';
import { mayUpdate, repeatsActivation } from './failed-step.js';
import { type Link, sourceThrough } from './links.js';
import { rowPathOf } from './loops/loop-rows.js';
import { localValue, treeOf } from './parsed-variables.js';

export interface Origin {
  readonly scope: ElementContext;
  /** The path of the variable or field that the traced value comes from. That variable or field need not exist. */
  readonly path: VariablePath;
  /**
   * The number of segments at the end of `path` that were found by descending into the stored value. The segments before them
   * come from expressions in the model.
   */
  readonly dataSteps: number;
  readonly end: End;
}

/**
 * Why the search for a value's origin ends at a scope:
 * - `here`: the scope has the original value
 * - `caller`: the value comes from a calling process that the user may not update
 * - `diverged`: the called process's value differs from the caller's
 */
type End = 'here' | 'caller' | 'diverged';

interface Read {
  /** The index of the current scope in the list of scopes. */
  readonly level: number;
  readonly path: VariablePath;
  readonly dataSteps: number;
  /**
   * If the path is read by an input mapping, the number of local variables that earlier input mappings of the same scope have
   * created. Only those local variables are visible to the mapping.
   */
  readonly earlierCopies?: number;
  readonly isInFilter?: boolean;
}

/**
 * Returns the variables that the value at a path comes from.
 * @param scopes the scopes from the outermost calling process down to the scope that sees the path
 */
export function originsOf(scopes: readonly ElementContext[], path: VariablePath): readonly Origin[] {
  const origins: Origin[] = [];
  const pending: Read[] = [{ level: scopes.length - 1, path, dataSteps: 0 }];
  const seen = new Set<string>();
  for (let read = pending.pop(); read !== undefined && seen.size < MAX_TRACED_PATHS; read = pending.pop()) {
    const scope = scopes[read.level];
    const id = JSON.stringify([read.level, read.earlierCopies, read.path]);
    if (scope === undefined || seen.has(id) || read.path[0] === LOOP_COUNTER) continue;
    seen.add(id);
    const next = sourcesOf(scope, scopes[read.level - 1], read);
    if (typeof next === 'object') for (const source of next.toReversed()) pending.push(source);
    else if (read.isInFilter !== true || localValue(scope, read.path[0]) !== undefined)
      origins.push({ scope, path: read.path, dataSteps: read.dataSteps, end: next });
  }
  return origins;
}

function sourcesOf(
  scope: ElementContext,
  outer: ElementContext | undefined,
  read: Read,
): readonly Read[] | End {
  const { level, earlierCopies, dataSteps } = read;
  const [name, ...steps] = read.path;
  if (scope.element.elementType === 'PROCESS') return sourcesInCaller(scope, outer, read);
  const copies = inputCopiesOf(scope).slice(0, earlierCopies);
  const index = copies.findLastIndex((copy) => copy.name === name);
  const copy = copies[index];
  const isLocal = localValue(scope, name) !== undefined;
  if (copy === undefined || !(isLocal || repeatsActivation(scope))) {
    const { earlierCopies: _, ...outside } = read;
    return isLocal && earlierCopies === undefined ? 'here' : [{ ...outside, level: level - 1 }];
  }
  return linksIn(scope, outer, copy).flatMap((link) => {
    const path = sourceThrough(link, steps);
    if (path === undefined) return [];
    const inherited = Math.min(dataSteps, path.length - link.source.length);
    return { level, path, dataSteps: inherited, earlierCopies: index, isInFilter: link.isInFilter };
  });
}

/**
 * Returns the variables from which a local variable was computed. For the input element of a multi-instance iteration, that is
 * its item in the input collection.
 */
function linksIn(scope: ElementContext, body: ElementContext | undefined, copy: Copy): readonly Link[] {
  if (!copy.isLoopItem) return copy.links;
  const source = rowPathOf(body, scope.key);
  return source === undefined
    ? copy.links.map((link) => ({ ...link, at: [], passes: false }))
    : [{ at: [], source, passes: true, isInFilter: false }];
}

/**
 * Traces a variable of a called process back to the calling process that passed it. The trace ends if the called process has
 * changed the value.
 */
function sourcesInCaller(
  scope: ElementContext,
  call: ElementContext | undefined,
  read: Read,
): readonly Read[] | End {
  const { processing } = scope;
  const [name, ...steps] = read.path;
  if (call?.element.elementType !== 'CALL_ACTIVITY') return 'here';
  if (!passesVariable({ ...call, element: call.element }, name)) return 'here';
  const [own, passed] = [localValue(scope, name), variableOf(processing.state, call.key, name)].map((text) =>
    treeOf(processing, text),
  );
  if (own !== undefined && passed === undefined) return 'here';
  if (!mayUpdate(call)) return own === undefined ? 'here' : 'caller';
  // Follow the path in the called process's value and in the caller's value, to compare them. If the path leads further than the
  // stored value, for example to a missing field, compare the deepest part that exists.
  let [inner, outer] = [own, passed];
  for (const step of steps) {
    if (inner?.children.has(step) !== true) {
      if (inner?.isObject === true && outer?.isObject === true && !outer.children.has(step)) outer = inner;
      return inner?.text === outer?.text ? [{ ...read, level: read.level - 1 }] : 'diverged';
    }
    [inner, outer] = [inner.children.get(step), outer?.children.get(step)];
  }
  if (inner?.text === outer?.text) return [{ ...read, level: read.level - 1 }];
  if (!haveSameSteps(inner, outer) || read.path.length === MAX_PATH_STEPS) return 'diverged';
  return [...(inner?.children.keys() ?? [])].map((step) => ({
    ...read,
    path: [...read.path, step],
    dataSteps: read.dataSteps + 1,
  }));
}

function haveSameSteps(one: JsonTree | undefined, other: JsonTree | undefined): boolean {
  if (one?.isObject === true) return other?.isObject === true && one.children.size > 0;
  return one?.isList === true && other?.isList === true && one.children.size === other.children.size;
}
