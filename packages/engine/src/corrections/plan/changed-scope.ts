/** Computes the local variables that one scope would have if it had been activated with the changed values (spec 13 §9.7). */
import type { FeelValue, Lookup } from '@grevy/feel';
import { JSON_NULL, type JsonText } from '@grevy/protocol';
import { isWithin } from '@grevy/protocol/variable-path';
import { passesVariable } from '../../behaviours/activities/called-processes.js';
import { LOOP_COUNTER } from '../../behaviours/activities/loop-input.js';
import type { ElementContext } from '../../elements/element.js';
import { variableOf } from '../../state/variable-scopes.js';
import { changedItem } from './changed-item.js';
import type { Write } from '../changes.js';
import { type Copy, inputCopiesOf, isOutdated, keepsSecrets, readsOuter, textOf } from '../copies.js';
import { localValue } from '../corrected-scope.js';
import { applyEdits, type GivenVariable, valueAt } from '../edited-values.js';
import { mayUpdate, repeatsActivation } from '../failed-step.js';
import { type Part, WHOLE } from '../links.js';
import { CONFLICT, mergedCopy } from './merged-copy.js';
import { parsed, parsedVariablesOf, treeOf } from '../parsed-variables.js';
import {
  type ChangedView,
  type Influence,
  influenceOn,
  type ReachedVariable,
  viewWith,
} from './reached-variables.js';
import { CorrectionRejection } from '../rejection.js';

export interface ScopeRequest {
  readonly given: ReadonlyMap<string, GivenVariable>;
  /** Whether the sender wants a copy computed again, whatever it holds. */
  isNamed(name: string, isReached: boolean): boolean;
  /** The writes that the guards for whole values have planned for the scope, if they have covered it. */
  readonly settled: ReadonlyMap<string, Write> | undefined;
  /** The variables with which a failed step was completed. They are no copies, even if a mapping has their name. */
  readonly result: ReadonlyMap<string, JsonText>;
  readonly isForced: boolean;
  /** Whether the copies of the scope are to follow their sources. */
  readonly refreshes: boolean;
  /** Whether to compute all inputs that a failed step gets when its activation is repeated. */
  readonly listsInputs: boolean;
  /** Whether to find the copies that an earlier change has left outdated, in a failed step and the scopes around it. */
  readonly findsOutdated: boolean;
}

export interface ChangedScope extends ChangedView {
  readonly scope: ElementContext;
  /** The local variables that the request reaches. */
  readonly own: readonly ReachedVariable[];
  /** The copies that a retry computes anew. */
  readonly repeatedInputs: readonly ReachedVariable[];
  /** The local variables that equal a changed outer one, although no mapping has copied them. */
  readonly hiding: readonly string[];
  /** The copies that still differ from their sources after the request, in parts that it does not reach. */
  readonly outdated: readonly string[];
  /** The loop item, if its loop would skip or repeat a row. */
  readonly misplacedItem: string | undefined;
}

/** The results of a copy's expression without and with the change. Each is evaluated when it is first needed. */
export interface Computed {
  before(): FeelValue | undefined;
  after(): FeelValue | undefined;
}

/** @param around the view of the parent scope, or of the call activity of a process */
export function changeScope(
  scope: ElementContext,
  around: ChangedView & { readonly scope?: ElementContext },
  request: ScopeRequest,
): ChangedScope {
  const isProcess = scope.element.elementType === 'PROCESS';
  const given = new Map([...request.given].map(([name, each]) => [name, reachedByEdits(each, around)]));
  const reached = new Map(isProcess ? receivedBy(scope, around, request, given) : around.reached);
  // A mapping may have missed a variable that is created now, and a repeated one reads all local variables.
  for (const [name, variable] of given)
    if (variable.previous === undefined || repeatsActivation(scope)) reached.set(name, variable);
  const copies = new CopyChanges(scope, around, request, reached, given);
  for (const [name, variable] of given)
    if (reached.get(name)?.edits !== variable.edits) reached.set(name, variable);

  const hiding: string[] = [];
  for (const [name, outer] of reached) {
    const local = outer.scope.key === scope.key ? undefined : localValue(scope, name);
    if (local === undefined) continue;
    if (local === outer.previous && !copies.names.has(name)) hiding.push(name);
    reached.delete(name);
  }
  const own = [...reached.values()].filter((variable) => variable.scope.key === scope.key);
  const { repeatedInputs, outdated, misplacedItem } = copies;
  return { ...viewWith(scope, reached), scope, own, repeatedInputs, hiding, outdated, misplacedItem };
}

function reachedByEdits(given: GivenVariable, around: ChangedView): ReachedVariable {
  const { scope, name, previous, value, edits } = given;
  const parts = edits.map(({ path: [, ...path], value: edited }): Part => {
    const last = path.at(-1);
    return edited === undefined && typeof last === 'number'
      ? { path: path.slice(0, -1), removedItem: last }
      : { path };
  });
  const isRepeated = edits.some((edit) => edit.value === valueAt(given, edit.path));
  const parentKey = scope.processing.state.parentScopeOf(scope.key);
  const uncovered =
    value === undefined && parentKey !== undefined
      ? (around.reached.get(name)?.value ?? variableOf(scope.processing.state, parentKey, name))
      : undefined;
  return { scope, name, previous, value, uncovered, parts, isRepeated, edits };
}

/** A called process has got copies of the variables that its call activity passes. */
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
        settled(merged(scope, name, influence, request, localValue(scope, name), texts), request);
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
  // Asking marks the name as used. A copy whose mapping fails would otherwise be rejected as unknown instead of outdated.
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

/** An edit may name one part of a copy, while another part follows its source. */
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
  // The positions of the edits refer to the stored lists.
  const canFollow = refreshes && parts.every(({ removedItem }) => removedItem === undefined);
  const unchecked = edits.map((edit) => ({ ...edit, expected: undefined }));
  const result = canFollow
    ? applyEdits([{ ...given, previous: followed.value, edits: unchecked }])
    : undefined;
  const [both] = result instanceof CorrectionRejection ? [] : (result ?? []);
  if (both === undefined) return { ...given, stale: { isRefreshable: false } };
  const isRepeated = given.isRepeated || followed.isRepeated;
  return {
    ...given,
    value: both.value,
    parts: [...given.parts, ...followed.parts],
    isRepeated,
    stale: followed.stale,
  };
}

function settled(variable: ReachedVariable, request: ScopeRequest): ReachedVariable {
  const { name, value, previous } = variable;
  const write = request.settled?.get(name);
  if (write !== undefined) return { ...variable, value: write.value, stale: undefined };
  if (request.settled === undefined || value === previous) return variable;
  return { ...variable, value: previous, stale: { isRefreshable: true } };
}

/** Goes through the copies of a scope in the order of its activation, and puts those that the request reaches into `reached`. */
class CopyChanges {
  readonly names = new Set<string>();
  readonly repeatedInputs: ReachedVariable[] = [];
  readonly outdated: string[] = [];
  misplacedItem: string | undefined;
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
      // The retry would read a local variable of the failed attempt instead of its source.
      if (source !== undefined)
        reached.set(name, previous === undefined ? source : { ...source, scope, previous, edits: undefined });
    }
  }

  /** @param isComputedAnew whether the copy is not stored, or is about to be replaced */
  #change(copy: Copy, isComputedAnew: boolean): void {
    const { scope, request, reached } = this;
    const { name } = copy;
    const [before, after] = [this.#before, this.#after];
    const item = copy.isLoopItem ? changedItem(scope, copy, this.around, request.isForced) : undefined;
    if (item?.isMisplaced === true) this.misplacedItem = name;
    const computed: Computed = {
      before: once(() => (item === undefined ? copy.compute(before) : item.before())),
      after: once(() => (item === undefined ? copy.compute(after) : item.after())),
    };
    const stored = localValue(scope, name);
    // A migration may have added the mapping.
    if (stored === undefined && !isComputedAnew) return;
    const current = once(() => (isComputedAnew ? textOf(scope, computed.before()) : stored));
    const influence =
      (item === undefined ? influenceOn(copy.links, reached) : item.influence) ??
      (request.isNamed(name, false) ? { parts: [WHOLE], isRepeated: false } : undefined);
    const follow = (inherited: Influence): ReachedVariable => {
      const followed = merged(scope, name, inherited, request, current(), () => {
        const texts = { before: textOf(scope, computed.before()), after: textOf(scope, computed.after()) };
        return texts.after === undefined && (!isComputedAnew || copy.isLoopItem) ? undefined : texts;
      });
      const hasLostRow = item !== undefined && followed.stale !== undefined && computed.after() === undefined;
      const result = hasLostRow
        ? { ...followed, stale: { isRefreshable: false, isMovedItem: true } }
        : followed;
      return isComputedAnew ? result : settled(result, request);
    };
    const given = isComputedAnew ? undefined : this.given.get(name);
    const inherited = request.result.has(name) ? undefined : influence;
    const variable =
      given === undefined ? inherited && follow(inherited) : withInherited(given, inherited, request, follow);
    if (variable === undefined) reached.delete(name);
    else reached.set(name, variable);
    const isExplained = given !== undefined || variable?.stale !== undefined || request.result.has(name);
    if (request.findsOutdated && !isComputedAnew && !isExplained && mayUpdate(scope)) {
      // Only `compute` notices that another row may have taken the position of a loop item.
      const expected = item === undefined ? computed.after() : copy.compute(this.around.after);
      if (isOutdated(scope, copy, variable?.value ?? stored, textOf(scope, expected)))
        this.outdated.push(name);
    }
    if (request.listsInputs && repeatsActivation(scope)) {
      const [previous, parts] = [current(), []];
      this.repeatedInputs.push(
        variable ?? { scope, name, previous, value: previous, parts, isRepeated: false },
      );
    }

    // Later mappings read the FEEL values of earlier ones, in which a date is not yet a string.
    const typed = (text: JsonText | undefined, value: FeelValue = null): FeelValue =>
      text === undefined || text === textOf(scope, value) ? value : parsed(scope.processing, text);
    const valueBefore = once(() => typed(current(), computed.before()));
    const valueAfter =
      variable === undefined ? valueBefore : once(() => typed(variable.value, computed.after()));
    this.#before = (each) => (each === name ? valueBefore() : before(each));
    this.#after = (each) => (each === name ? valueAfter() : after(each));
  }
}

/** An input mapping may replace the loop item. */
function isOverwritten(item: Copy, copies: readonly Copy[]): boolean {
  return copies.some((other) => other !== item && other.name === item.name);
}

function once<Value>(compute: () => Value): () => Value {
  let known: { readonly value: Value } | undefined;
  return () => (known ??= { value: compute() }).value;
}
