/** Plans the loop item and the mapped inputs of one scope (spec 13 §9.7). */
import type { FeelValue, Lookup } from '@grevy/feel';
import type { JsonText } from '@grevy/protocol';
import { LOOP_COUNTER } from '../../behaviours/activities/loop-input.js';
import type { ElementContext } from '../../elements/element.js';
import { type Copy, inputCopiesOf, isOutdated, readsOuter, textOf } from '../copies.js';
import { mayUpdate, repeatsActivation } from '../failed-step.js';
import { WHOLE } from '../links.js';
import { localValue, parsed, parsedVariablesOf } from '../parsed-variables.js';
import type { ChangedItem } from './changed-loop.js';
import { followedCopy, type ScopeRequest, withInherited } from './followed-copy.js';
import {
  type ChangedView,
  type Influence,
  influenceOn,
  type ReachedVariable,
  viewWith,
} from './reached-variables.js';

/** The values of one copy. Each is computed when it is first needed. */
interface CopyValues {
  readonly copy: Copy;
  readonly isComputedAnew: boolean;
  /** The value that the step has without the request. */
  readonly current: () => JsonText | undefined;
  /** The results of the copy's expression before and after the change. */
  readonly before: () => FeelValue | undefined;
  readonly after: () => FeelValue | undefined;
  /** The change of the row, if the copy is a loop item. */
  readonly item: () => ChangedItem | undefined;
}

/**
 * Recomputes the local variables that a scope derives from outer variables: its multi-instance item and its input mappings, in
 * the order in which an activation sets them. The variables that the correction affects are added to the map `reached`.
 */
export class CopyChanges {
  readonly names = new Set<string>();
  readonly repeatedInputs: ReachedVariable[] = [];
  readonly outdated: string[] = [];
  #before: Lookup;
  #after: Lookup;

  constructor(
    private readonly scope: ElementContext,
    private readonly around: ChangedView,
    private readonly request: ScopeRequest,
    private readonly reached: Map<string, ReachedVariable>,
    private readonly given: ReadonlyMap<string, ReachedVariable>,
  ) {
    const inside = parsedVariablesOf(scope.processing, scope.key);
    const isRepeated = repeatsActivation(scope);
    this.#before = (name) => (isRepeated || name === LOOP_COUNTER ? inside : around.before)(name);
    this.#after = viewWith(scope, new Map(reached), this.#before).after;
    const copies = inputCopiesOf(scope);
    for (const { name } of copies) this.names.add(name);
    if (!isRepeated) {
      for (const copy of copies) this.#change(copy, copy.isLoopItem && isOverwritten(copy, copies));
      return;
    }
    const outer = new Map(reached);
    for (const copy of copies) this.#change(copy, true);
    for (const name of this.names) {
      const input = reached.get(name);
      const previous = localValue(scope, name);
      const source = readsOuter(scope, name) ? outer.get(name) : undefined;
      if (input?.scope.key === scope.key) reached.delete(name);
      // If the failed attempt has left a local variable of this name, the retry would read that one instead of the corrected
      // outer variable. The correction is therefore applied to the local variable too.
      if (source !== undefined)
        reached.set(name, previous === undefined ? source : { ...source, scope, previous, edits: undefined });
    }
  }

  /**
   * Plans one copy, and then lets the later input mappings read it.
   * @param isComputedAnew whether the copy has no stored value yet, or the retry is about to replace that value
   */
  #change(copy: Copy, isComputedAnew: boolean): void {
    const { scope, request, reached } = this;
    // A copy is missing if a migration has added its mapping after the element was activated.
    if (!isComputedAnew && localValue(scope, copy.name) === undefined) return;
    const values = this.#valuesOf(copy, isComputedAnew);
    const variable = this.#changed(values);
    if (variable === undefined) reached.delete(copy.name);
    else reached.set(copy.name, variable);
    if (request.findsOutdated && this.#staysOutdated(values, variable)) this.outdated.push(copy.name);
    if (request.listsInputs && repeatsActivation(scope))
      this.repeatedInputs.push(variable ?? unchanged(scope, values));
    this.#showToLaterMappings(values, variable);
  }

  #valuesOf(copy: Copy, isComputedAnew: boolean): CopyValues {
    const { scope, request } = this;
    const item = once(() => (copy.isLoopItem ? request.loop?.().itemOf(scope.key) : undefined));
    const resultOf = (side: 'before' | 'after', variables: Lookup) =>
      once(() => {
        if (!copy.isLoopItem) return copy.compute(variables);
        const text = item()?.[side];
        return text === undefined ? undefined : parsed(scope.processing, text);
      });
    const [before, after] = [resultOf('before', this.#before), resultOf('after', this.#after)];
    const current = once(() => (isComputedAnew ? textOf(scope, before()) : localValue(scope, copy.name)));
    return { copy, isComputedAnew, current, before, after, item };
  }

  /** Returns the copy after the change, or undefined if the request neither edits nor reaches it. */
  #changed(values: CopyValues): ReachedVariable | undefined {
    const { name } = values.copy;
    const given = values.isComputedAnew ? undefined : this.given.get(name);
    const influence = this.#influenceOn(values);
    const inherited = this.request.result.has(name) ? undefined : influence;
    const follow = (each: Influence) => this.#followed(values, each);
    if (given !== undefined) return withInherited(given, inherited, this.request, follow);
    return inherited && follow(inherited);
  }

  #influenceOn({ copy, item }: CopyValues): Influence | undefined {
    // Listing the rows of a loop takes time, so it is skipped unless the request reaches a variable that the collection reads.
    const mayReachItem = copy.sources.some((source) => this.around.reached.has(source));
    const ofItem = () => (mayReachItem ? item()?.influence : undefined);
    const influence = copy.isLoopItem ? ofItem() : influenceOn(copy.links, this.reached);
    if (influence !== undefined || !this.request.isNamed(copy.name, false)) return influence;
    return { parts: [WHOLE], isRepeated: false };
  }

  #followed(values: CopyValues, influence: Influence): ReachedVariable {
    const { scope, request } = this;
    const { copy, isComputedAnew, current, item } = values;
    const followed = followedCopy(scope, copy.name, influence, request, current(), () => {
      const [before, after] = [textOf(scope, values.before()), textOf(scope, values.after())];
      // A mapping that the retry repeats may fail again, which does no harm.
      const mayFail = isComputedAnew && !copy.isLoopItem;
      return after === undefined && !mayFail ? undefined : { before, after };
    });
    if (followed.stale === undefined || !influence.isRepeated || influence.stale !== undefined)
      return followed;
    // The request repeats a row that was set before without refreshing its item. The failed job then gets that row.
    const row = mayUpdate(scope) && !request.keepsCopies ? item()?.after : undefined;
    const isBehind = row !== undefined && row === item()?.before && runsOnlyItsJob(scope);
    return isBehind ? { ...followed, value: row, stale: undefined } : followed;
  }

  /** Whether the copy will differ from its sources for a reason that has nothing to do with this request. */
  #staysOutdated(values: CopyValues, variable: ReachedVariable | undefined): boolean {
    const { scope, request, given } = this;
    const { copy, isComputedAnew, current, after } = values;
    const isExplained =
      given.has(copy.name) || variable?.stale !== undefined || request.result.has(copy.name);
    if (isComputedAnew || isExplained || !mayUpdate(scope)) return false;
    return isOutdated(scope, copy, variable?.value ?? current(), textOf(scope, after()));
  }

  #showToLaterMappings(values: CopyValues, variable: ReachedVariable | undefined): void {
    const { scope } = this;
    // The mapping's own result is preferred to equal JSON, because parsing the JSON would turn a date into a string.
    const typed = (text: JsonText | undefined, result: FeelValue = null): FeelValue =>
      text === undefined || text === textOf(scope, result) ? result : parsed(scope.processing, text);
    const before = once(() => typed(values.current(), values.before()));
    const after = variable === undefined ? before : once(() => typed(variable.value, values.after()));
    this.#before = withVariable(this.#before, values.copy.name, before);
    this.#after = withVariable(this.#after, values.copy.name, after);
  }
}

function withVariable(others: Lookup, name: string, value: () => FeelValue): Lookup {
  return (each) => (each === name ? value() : others(each));
}

function unchanged(scope: ElementContext, { copy, current }: CopyValues): ReachedVariable {
  return { scope, name: copy.name, previous: current(), value: current(), parts: [], isRepeated: false };
}

/** Whether an input mapping overwrites the loop item. */
function isOverwritten(item: Copy, copies: readonly Copy[]): boolean {
  return copies.some((other) => other !== item && other.name === item.name);
}

/**
 * Whether the element's own job (not a listener's job) has an incident, and the element has no start listeners that could have
 * written its local variables.
 */
function runsOnlyItsJob({ processing: { state }, element, key }: ElementContext): boolean {
  const { jobKey } = state.instanceOf(key);
  const hasFailed = state.incidentOfJob(jobKey) !== undefined;
  return (
    hasFailed &&
    state.jobs.get(jobKey)?.value.jobKind === 'BPMN_ELEMENT' &&
    element.listeners.start.length === 0
  );
}

export function once<Value>(compute: () => Value): () => Value {
  let known: { readonly value: Value } | undefined;
  return () => (known ??= { value: compute() }).value;
}
