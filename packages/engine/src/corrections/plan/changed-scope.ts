/** Computes the local variables that one scope would have if it had been activated with the changed values (spec 13 §9.7). */
import { MAX_PATH_STEPS } from '@grevy/protocol';
import type { JsonTree } from '@grevy/protocol/json-tree';
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import type { PathStep } from '@grevy/protocol/variable-path';
import { passesVariable } from '../../behaviours/activities/called-processes.js';
import type { ElementContext } from '../../elements/element.js';
import { variableOf } from '../../state/variable-scopes.js';
import type { GivenVariable } from '../edited-values.js';
import { repeatsActivation } from '../failed-step.js';
import type { Part } from '../links.js';
import { localValue, treeOf } from '../parsed-variables.js';
import { CopyChanges } from './copy-changes.js';
import { followedCopy, type ScopeRequest, withInherited } from './followed-copy.js';
import { staleMigratedCopies } from './migrated-copies.js';
import { type ChangedView, type Influence, type ReachedVariable, viewWith } from './reached-variables.js';

export interface ChangedScope extends ChangedView {
  readonly scope: ElementContext;
  /** The scope's local variables that the request affects. */
  readonly own: readonly ReachedVariable[];
  /** The mapped inputs and the multi-instance item that a retry computes again. */
  readonly repeatedInputs: readonly ReachedVariable[];
  /**
   * The names of local variables that shadow a changed outer variable and still have its old value, although no input mapping
   * created them.
   */
  readonly hiding: readonly string[];
  /**
   * The names of the mapped inputs and multi-instance items that were already out of date, because their source variables changed
   * earlier. This request does not update them.
   */
  readonly outdated: readonly string[];
}

/**
 * Computes how a correction changes the variables that are visible in one scope.
 * @param around the same result for the parent scope or, if this scope is a called process, for its call activity
 */
export function changeScope(
  scope: ElementContext,
  around: ChangedView & { readonly scope?: ElementContext },
  request: ScopeRequest,
): ChangedScope {
  const isProcess = scope.element.elementType === 'PROCESS';
  const given = new Map(
    [...request.given].map(([name, each]) => [name, reachedByEdits(each, around, request)]),
  );
  const reached = new Map(isProcess ? receivedBy(scope, around, request, given) : around.reached);
  // Input mappings normally read only the enclosing scopes. But two kinds of variable that the correction sets in this scope also
  // affect them: a new variable, and any variable if the retry activates the element again.
  for (const [name, variable] of given)
    if (variable.previous === undefined || repeatsActivation(scope)) reached.set(name, variable);
  const copies = new CopyChanges(scope, around, request, reached, given);
  for (const [name, variable] of given) {
    // Each variable is deleted and inserted again, so that the map, and thus the report, has the order of the request.
    const followed = reached.get(name);
    reached.delete(name);
    reached.set(name, followed !== undefined && followed.edits === variable.edits ? followed : variable);
  }
  for (const copy of staleMigratedCopies(scope, [around.reached, reached], request))
    reached.set(copy.name, copy);

  const hiding: string[] = [];
  for (const [name, outer] of reached) {
    const local = outer.scope.key === scope.key ? undefined : localValue(scope, name);
    if (local === undefined) continue;
    if (local === outer.previous && !copies.names.has(name)) hiding.push(name);
    reached.delete(name);
  }
  const own = [...reached.values()].filter((variable) => variable.scope.key === scope.key);
  const { repeatedInputs, outdated } = copies;
  return { ...viewWith(scope, reached), scope, own, repeatedInputs, hiding, outdated };
}

function reachedByEdits(
  given: GivenVariable,
  around: ChangedView,
  { maskedNames }: ScopeRequest,
): ReachedVariable {
  const { scope, name, previous, value, edits } = given;
  const parts = edits.flatMap(({ path, value: edited, sent = edited }): readonly Part[] => {
    const last = path.at(-1);
    if (edited === undefined && typeof last === 'number')
      return [{ path: path.slice(1, -1), removedItem: last }];
    const [stored, own] = [
      treeOf(scope.processing, previous)?.at(path.slice(1)),
      treeOf(scope.processing, sent),
    ];
    const masked = maskedNames === undefined ? [] : overwrittenMasks(stored, own, path, maskedNames);
    return [{ path: path.slice(1) }, ...masked];
  });
  const parentKey = scope.processing.state.parentScopeOf(scope.key);
  const uncovered =
    value === undefined && parentKey !== undefined
      ? (around.reached.get(name)?.value ?? variableOf(scope.processing.state, parentKey, name))
      : undefined;
  return { scope, name, previous, value, uncovered, parts, isRepeated: value === previous, edits };
}

/**
 * Returns the masked fields that the request overwrites, because it has a real value for them instead of the placeholder. A field
 * is included even if the sent value equals the stored one. Otherwise a dry run would reveal that the sender has guessed the
 * value.
 */
function overwrittenMasks(
  stored: JsonTree | undefined,
  sent: JsonTree | undefined,
  path: readonly PathStep[],
  names: RegExp,
): readonly Part[] {
  if (stored === undefined || path.length > MAX_PATH_STEPS) return [];
  if (path.some((step) => typeof step === 'string' && names.test(step)))
    return mayHaveHiddenPart(sent?.text ?? '') ? [] : [{ path: path.slice(1), overwritesMask: true }];
  return [...stored.children].flatMap(([step, child]) =>
    overwrittenMasks(child, sent?.children.get(step), [...path, step], names),
  );
}

/** Returns the changed variables that a called process has received as copies from its call activity. */
function receivedBy(
  scope: ElementContext,
  { scope: call, reached }: ChangedView & { readonly scope?: ElementContext },
  request: ScopeRequest,
  given: ReadonlyMap<string, ReachedVariable>,
): readonly (readonly [string, ReachedVariable])[] {
  if (call?.element.elementType !== 'CALL_ACTIVITY') return [];
  const callActivity = { ...call, element: call.element };
  return [...reached]
    .filter(([name]) => passesVariable(callActivity, name))
    .map(([name, passed]) => {
      const before = variableOf(scope.processing.state, call.key, name);
      const texts = () => ({ before, after: passed.value ?? passed.uncovered });
      const follow = (influence: Influence) =>
        followedCopy(scope, name, influence, request, localValue(scope, name), texts);
      const edited = given.get(name);
      return [name, edited === undefined ? follow(passed) : withInherited(edited, passed, request, follow)];
    });
}
