/** Computes the local variables that one scope would have if it had been activated with the changed values (spec 13 §9.7). */
import type { FeelValue, Lookup } from '@grevy/feel';
import { JSON_NULL, type JsonText, MAX_PATH_STEPS } from '@grevy/protocol';
import type { JsonTree } from '@grevy/protocol/json-tree';
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import { isWithin, type PathStep } from '@grevy/protocol/variable-path';
import { passesVariable } from '../../behaviours/activities/called-processes.js';
import { LOOP_COUNTER } from '../../behaviours/activities/loop-input.js';
import type { ElementContext } from '../../elements/element.js';
import { variableOf } from '../../state/variable-scopes.js';
import type { ChangedLoop } from './changed-loop.js';
import { type Copy, inputCopiesOf, isOutdated, keepsSecrets, readsOuter, textOf } from '../copies.js';
import { editedValue, type GivenVariable } from '../edited-values.js';
import { mayUpdate, repeatsActivation } from '../failed-step.js';
import { type Part, WHOLE } from '../links.js';
import { CONFLICT, mergedCopy } from './merged-copy.js';
import { localValue, parsed, parsedVariablesOf, treeOf } from '../parsed-variables.js';
import {
  type ChangedView,
  type Influence,
  influenceOn,
  type ReachedVariable,
  viewWith,
} from './reached-variables.js';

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
 * The results of the expression of a mapped input or a multi-instance item, before and after the change. Each is evaluated when
 * it is first needed.
 */
interface Computed {
  before(): FeelValue | undefined;
  after(): FeelValue | undefined;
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
        merged(scope, name, influence, request, localValue(scope, name), texts);
      const edited = given.get(name);
      return [name, edited === undefined ? follow(passed) : withInherited(edited, passed, request, follow)];
    });
}

function merged(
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
  return { ...variable, value, parts: isNamed ? [WHOLE] : parts };
}

/**
 * Computes the new value of a local variable that the request edits directly, and whose input mapping also reads a changed
 * variable. The edited fields get the values of the edits, and the other fields get those of the mapping.
 */
function withInherited(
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

/**
 * Recomputes the local variables that a scope derives from outer variables: its multi-instance item and its input mappings, in
 * the order in which an activation sets them. The variables that the correction affects are added to the map `reached`.
 */
class CopyChanges {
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
   * Determines how the requested correction changes one mapped input or multi-instance item.
   * @param isComputedAnew whether that variable has no stored value yet, or the retry is about to replace its value
   */
  #change(copy: Copy, isComputedAnew: boolean): void {
    const { scope, request, reached } = this;
    const { name } = copy;
    const [before, after] = [this.#before, this.#after];
    const stored = localValue(scope, name);
    const item = once(() => request.loop?.().itemOf(scope.key));
    const rowOf = (text: JsonText | undefined) =>
      text === undefined ? undefined : parsed(scope.processing, text);
    const computed: Computed = {
      before: once(() =>
        copy.isLoopItem
          ? rowOf(item()?.isOtherRow === true && !isComputedAnew ? stored : item()?.before)
          : copy.compute(before),
      ),
      after: once(() => (copy.isLoopItem ? rowOf(item()?.after) : copy.compute(after))),
    };
    // The mapped variable does not exist if a migration has added the mapping after the element was activated. There is nothing
    // to correct then.
    if (stored === undefined && !isComputedAnew) return;
    const current = once(() => (isComputedAnew ? textOf(scope, computed.before()) : stored));
    // Evaluating a multi-instance input collection takes time, so it is skipped if the request affects none of the variables that
    // the collection is computed from.
    const mayReachItem = copy.sources.some((source) => this.around.reached.has(source));
    const influence =
      (copy.isLoopItem ? (mayReachItem ? item()?.influence : undefined) : influenceOn(copy.links, reached)) ??
      (request.isNamed(name, false) ? { parts: [WHOLE], isRepeated: false } : undefined);
    const follow = (inherited: Influence): ReachedVariable => {
      const followed = merged(scope, name, inherited, request, current(), () => {
        const texts = { before: textOf(scope, computed.before()), after: textOf(scope, computed.after()) };
        return texts.after === undefined && (!isComputedAnew || copy.isLoopItem) ? undefined : texts;
      });
      if (!copy.isLoopItem || followed.stale === undefined || !mayUpdate(scope)) return followed;
      const row = item()?.after;
      if (row === undefined) return { ...followed, stale: { isRefreshable: false, isMovedItem: true } };
      // A user may correct a list first, and later send the same list again. If this iteration's item still has the value from
      // before the first correction, the repeated request updates the item from the list.
      const isBehind = inherited.isRepeated && inherited.stale === undefined && row === item()?.before;
      return isBehind && runsOnlyItsJob(scope) ? { ...followed, value: row, stale: undefined } : followed;
    };
    const given = isComputedAnew ? undefined : this.given.get(name);
    const inherited = request.result.has(name) ? undefined : influence;
    const variable =
      given === undefined ? inherited && follow(inherited) : withInherited(given, inherited, request, follow);
    if (variable === undefined) reached.delete(name);
    else reached.set(name, variable);
    const isExplained = given !== undefined || variable?.stale !== undefined || request.result.has(name);
    if (request.findsOutdated && !isComputedAnew && !isExplained && mayUpdate(scope)) {
      const expected = textOf(scope, computed.after());
      if (isOutdated(scope, copy, variable?.value ?? stored, expected)) this.outdated.push(name);
    }
    if (request.listsInputs && repeatsActivation(scope)) {
      const [previous, parts] = [current(), []];
      this.repeatedInputs.push(
        variable ?? { scope, name, previous, value: previous, parts, isRepeated: false },
      );
    }

    // Returns the FEEL value that later input mappings read for this variable. If the variable's JSON text matches the mapping's
    // result, that result is used directly. Parsing the JSON would turn a date into a string.
    const typed = (text: JsonText | undefined, value: FeelValue = null): FeelValue =>
      text === undefined || text === textOf(scope, value) ? value : parsed(scope.processing, text);
    const valueBefore = once(() => typed(current(), computed.before()));
    const valueAfter =
      variable === undefined ? valueBefore : once(() => typed(variable.value, computed.after()));
    this.#before = (each) => (each === name ? valueBefore() : before(each));
    this.#after = (each) => (each === name ? valueAfter() : after(each));
  }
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
