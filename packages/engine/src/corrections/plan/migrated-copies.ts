/**
 * Finds the copies that a migrated element has computed with the mappings of an earlier version (spec 13 §9.7). The present model
 * does not say where such a copy came from, so it cannot follow its source.
 */
import type { ElementContext } from '../../elements/element.js';
import { repeatsActivation } from '../failed-step.js';
import { linksOfSource, overlap } from '../links.js';
import { localValue } from '../parsed-variables.js';
import type { ScopeRequest } from './followed-copy.js';
import { type ChangedView, influenceOn, type ReachedVariable } from './reached-variables.js';

/**
 * Returns each such copy as stale if the request reaches a part of it that is neither edited nor computed again.
 * @param views the variables that the request reaches around the scope, and in it
 */
export function staleMigratedCopies(
  scope: ElementContext,
  views: readonly ChangedView['reached'][],
  { loop }: ScopeRequest,
): readonly ReachedVariable[] {
  const { keptDeclarations } = scope.processing.state.instanceOf(scope.key);
  return keptDeclarations.flatMap(({ property, name: input, text }) => {
    if ((property !== 'INPUT' && property !== 'INPUT_ELEMENT') || repeatsActivation(scope)) return [];
    const reached = new Map(views.flatMap((view) => [...view]));
    const [name, influence] =
      property === 'INPUT'
        ? [input, influenceOn(linksOfSource(text.slice(1)), reached)]
        : [text, loop?.().itemOf(scope.key).influence];
    const previous = localValue(scope, name);
    const own = reached.get(name)?.scope.key === scope.key ? reached.get(name) : undefined;
    const isMissed = influence?.parts.some(
      ({ path }) => !own?.parts.some((part) => overlap(part.path, path)),
    );
    if (influence === undefined || isMissed !== true || previous === undefined) return [];
    return { scope, name, previous, value: previous, ...influence, ...own, stale: { isRefreshable: false } };
  });
}
