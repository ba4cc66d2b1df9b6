/** Decides the new value of one copy whose sources a correction changes (spec 13 §9.7). */
import { JSON_NULL, type JsonText } from '@grevy/protocol';
import { isWithin } from '@grevy/protocol/variable-path';
import type { ElementContext } from '../../elements/element.js';
import { keepsSecrets } from '../copies.js';
import { editedValue, type GivenVariable } from '../edited-values.js';
import { mayUpdate, repeatsActivation } from '../failed-step.js';
import { WHOLE } from '../links.js';
import { treeOf } from '../parsed-variables.js';
import type { ChangedLoop } from './changed-loop.js';
import { CONFLICT, mergedCopy } from './merged-copy.js';
import type { Influence, ReachedVariable } from './reached-variables.js';

export interface ScopeRequest {
  readonly given: ReadonlyMap<string, GivenVariable>;
  /**
   * Whether the request explicitly names this mapped input or multi-instance item as one to recompute, whatever its current value
   * is.
   */
  isNamed(name: string, isReached: boolean): boolean;
  /** If the scope is an iteration of a multi-instance activity, this returns how the request changes that activity's items. */
  readonly loop: (() => ChangedLoop) | undefined;
  /** The names of the variables and fields that the sender cannot see. */
  readonly maskedNames: RegExp | undefined;
  /**
   * The result variables of the element's job, if the job was completed before the element failed. An input mapping never
   * recomputes these variables, even if it writes to the same name.
   */
  readonly result: ReadonlyMap<string, JsonText>;
  /**
   * Whether the scope's mapped inputs and its multi-instance item are recomputed when the variables that they come from change.
   */
  readonly refreshes: boolean;
  /** Whether the copies keep their values unless the request names them, because the change is forced on a running loop. */
  readonly keepsCopies: boolean;
  /**
   * Whether to list all mapped inputs that a failed element will get when a retry activates it again, including the unchanged
   * ones.
   */
  readonly listsInputs: boolean;
  /**
   * Whether to look for outdated local variables in a failed element and its enclosing scopes. These are mapped inputs and
   * multi-instance items whose source variable was changed after they had been computed.
   */
  readonly findsOutdated: boolean;
}

/** Returns a copy after it has followed its sources. If it cannot follow them, it keeps its value and is marked as stale. */
export function followedCopy(
  scope: ElementContext,
  name: string,
  { parts, isRepeated, stale }: Influence,
  request: ScopeRequest,
  previous: JsonText | undefined,
  compute: () => { readonly before: JsonText | undefined; readonly after: JsonText | undefined } | undefined,
): ReachedVariable {
  const variable = { scope, name, previous, parts, isRepeated, stale };
  // `request.isNamed` has a side effect: it marks the variable name in the request as known. It must run before the input
  // mapping, which can fail. Otherwise that failure would get the request rejected for naming an unknown variable.
  const isNamed = mayUpdate(scope) && request.isNamed(name, true);
  const texts = mayUpdate(scope) ? compute() : undefined;
  const unrefreshable = { ...variable, value: previous, stale: { ...stale, isRefreshable: false } };
  if (texts === undefined) return unrefreshable;
  const [current, before, after] = [previous, texts.before, texts.after].map((text) =>
    treeOf(scope.processing, text),
  );
  const value = isNamed ? after?.text : mergedCopy({ current, before, after }, parts, isRepeated);
  if (!keepsSecrets(scope, name, (value === CONFLICT ? after?.text : value) ?? JSON_NULL))
    return unrefreshable;
  if (value === CONFLICT) return { ...variable, value: previous, stale: stale ?? { isRefreshable: true } };
  const isKept = request.keepsCopies && !isNamed && !repeatsActivation(scope) && value !== previous;
  if (isKept) return { ...variable, value: previous, stale: { isRefreshable: true } };
  return { ...variable, value, parts: isNamed ? [WHOLE] : parts };
}

/**
 * Computes the new value of a local variable that the request edits directly, and whose input mapping also reads a changed
 * variable. The edited fields get the values of the edits, and the other fields get those of the mapping.
 */
export function withInherited(
  given: ReachedVariable,
  influence: Influence | undefined,
  { refreshes }: ScopeRequest,
  follow: (influence: Influence) => ReachedVariable,
): ReachedVariable {
  const { edits = [] } = given;
  const parts = influence?.parts.filter(
    (part) => !edits.some(({ path }) => isWithin(part.path, path.slice(1))),
  );
  if (influence === undefined || parts === undefined || parts.length === 0) return given;
  const followed = follow({ ...influence, parts });
  // The request edits this local variable directly, and also changes the source of its input mapping. If an item was removed from
  // a list in that source, the mapping is not applied again. Applying it would shift the list indexes that the direct edits use.
  const canFollow = refreshes && parts.every(({ removedItem }) => removedItem === undefined);
  const value = canFollow ? editedValue({ ...given, previous: followed.value, edits }) : undefined;
  if (!canFollow || typeof value === 'object') return { ...given, stale: { isRefreshable: false } };
  const isRepeated = given.isRepeated || followed.isRepeated;
  return {
    ...given,
    value,
    parts: [...given.parts, ...followed.parts],
    isRepeated,
    stale: followed.stale,
  };
}
