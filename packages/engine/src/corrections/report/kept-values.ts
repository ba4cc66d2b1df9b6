/** Lists what keeps an old value although the request changes its source (spec 13 §9.7). */
import type { CatchEvent, Expression, MultiInstanceBody } from '@grevy/bpmn';
import { isList } from '@grevy/feel';
import type { Key } from '@grevy/protocol';
import type { KeptValueKind } from '@grevy/protocol/correction-reason';
import type { ReportedKeptValue } from '@grevy/protocol/correction-report';
import { groupBy } from '@grevy/protocol/group-by';
import type { ElementContext } from '../../elements/element.js';
import { isFlowNode } from '../../elements/transitions.js';
import { MAX_REPORTED_CHANGES } from '../../limits.js';
import type { ChangedScope } from '../plan/changed-scope.js';
import { textOf, valueOf } from '../copies.js';
import { localValue } from '../corrected-scope.js';
import { earlierResultsIn, hasInfluencedInput } from './earlier-results.js';
import { type GivenVariable, valueAt } from '../edited-values.js';
import { propertiesOf, subscriptionOf } from './evaluated-expressions.js';
import { mayUpdate, scopesAround } from '../failed-step.js';
import { linksOfExpression } from '../links.js';
import { originsOf } from './origins.js';
import { type ChangedView, influenceOn, type ReachedVariable } from '../plan/reached-variables.js';

export interface KeptValue {
  readonly kind: KeptValueKind;
  readonly name: string;
  readonly elementId: string;
  readonly scopeKey: Key;
  /** False if the request reaches it, but would give it the value that it has. */
  readonly isChanged: boolean;
  readonly isRefreshable?: boolean;
}

export class KeptValues {
  /** Whether the limit of scopes or the budget of expressions has ended the search. */
  hasUnvisitedScopes = false;
  readonly #values = new Map<string, KeptValue>();

  static ofScope(changed: ChangedScope, around: ChangedView, isRefreshed: boolean): readonly KeptValue[] {
    const { scope, own, reached, hiding } = changed;
    const isProcess = scope.element.elementType === 'PROCESS';
    const at = placeOf(scope);
    const copies = own
      .filter(({ edits, stale }) => stale !== undefined || (edits === undefined && !isRefreshed))
      .map((copy): KeptValue => ({
        ...at,
        kind: isProcess ? 'CALLED_PROCESS' : 'COPY',
        name: copy.name,
        isChanged: isChanged(copy),
        isRefreshable: copy.stale === undefined,
      }));
    if (!mayUpdate(scope)) return isProcess ? copies : [];
    const outdated = changed.outdated.map((name): KeptValue => ({
      ...at,
      kind: 'COPY',
      name,
      isChanged: true,
    }));
    const hidden = hiding.map((name): KeptValue => {
      const outer = around.reached.get(name);
      return { ...at, kind: 'COPY', name, isChanged: outer !== undefined && isChanged(outer) };
    });
    const subscriptions = keptSubscriptions(changed, around);
    if (reached.size === 0) return [...outdated, ...hidden, ...subscriptions];
    const { element } = scope;
    return [
      ...copies,
      ...outdated,
      ...hidden,
      ...subscriptions,
      ...keptProperties(changed),
      ...activatedJob(changed, isRefreshed),
      ...(element.elementType === 'MULTI_INSTANCE_BODY' ? keptItems(changed, element, isRefreshed) : []),
      ...earlierResults(changed),
    ];
  }

  add(values: readonly KeptValue[]): void {
    for (const value of values) {
      const id = JSON.stringify([value.kind, value.name, value.elementId, value.scopeKey]);
      if (this.#values.get(id)?.isChanged !== true) this.#values.set(id, value);
    }
  }

  /** A given variable may itself be a copy. */
  addSources(given: readonly GivenVariable[]): void {
    const ids = new Set(given.map(({ scope, name }) => `${scope.key} ${name}`));
    for (const variable of given) {
      const scopes = scopesAround(variable.scope.processing, variable.scope.key);
      for (const edit of variable.edits) {
        const isChanged = edit.value !== valueAt(variable, edit.path);
        for (const { scope, path, isFromCaller } of originsOf(scopes, edit.path)) {
          const [name] = path;
          if (isFromCaller) this.add([{ ...placeOf(scope), kind: 'CALLER', name, isChanged }]);
          if (!ids.has(`${scope.key} ${name}`) && localValue(scope, name) !== undefined)
            this.add([{ ...placeOf(scope), kind: 'SOURCE', name, isChanged }]);
        }
      }
    }
  }

  /** The instances of an element share one entry. */
  report(): { readonly kept: readonly ReportedKeptValue[]; readonly hasMoreKept: boolean } {
    const groups = groupBy(this.#values.values(), ({ kind, name, elementId, isRefreshable = false }) =>
      JSON.stringify([kind, name, elementId, isRefreshable]),
    );
    const kept = [...groups.values()].slice(0, MAX_REPORTED_CHANGES).flatMap((group) => {
      const changed = group.filter((each) => each.isChanged);
      return group.slice(0, 1).map(({ kind, name, elementId, scopeKey, isRefreshable = false }) => ({
        kind,
        name,
        elementId,
        scopeKey,
        isRefreshable,
        changedScopeKey: changed[0]?.scopeKey,
        count: group.length,
        changedCount: changed.length,
      }));
    });
    return { kept, hasMoreKept: this.hasUnvisitedScopes || groups.size > kept.length };
  }
}

function placeOf({ element, key }: ElementContext): Pick<KeptValue, 'elementId' | 'scopeKey'> {
  return { elementId: element.id, scopeKey: key };
}

function isChanged({ stale, value, previous }: ReachedVariable): boolean {
  return stale !== undefined || value !== previous;
}

/**
 * Undefined if the request does not reach the expression, and otherwise whether its result changes.
 * @param stored the result that the instance has, where the state has it as a string
 */
function changes(
  scope: ElementContext,
  view: ChangedView,
  expression: Expression,
  stored?: string,
): boolean | undefined {
  const influence = influenceOn(linksOfExpression(expression), view.reached);
  if (influence === undefined || expression.kind === 'static') return undefined;
  const [before, after] = [view.before, view.after].map((each) => valueOf(scope, expression.compiled, each));
  if (influence.stale !== undefined) return true;
  if (stored === undefined) return textOf(scope, before) !== textOf(scope, after);
  return stored !== (typeof after === 'string' ? after : textOf(scope, after));
}

function keptSubscriptions(changed: ChangedScope, around: ChangedView): readonly KeptValue[] {
  const { scope } = changed;
  const events: readonly CatchEvent[] = 'catchEvents' in scope.element ? scope.element.catchEvents : [];
  if (events.length === 0 || changed.reached.size + around.reached.size === 0) return [];
  const { state } = scope.processing;
  const messages = state.processMessageSubscriptions.ofElement(scope.key).map(({ value }) => value);
  const waitingIds = new Set([
    ...messages.map(({ elementId }) => elementId),
    ...state.signalSubscriptions.ofSubscriber(scope.key).map(({ value }) => value.catchEventId),
    ...[...state.timers.ofOwner(scope.key)].map(({ value }) => value.targetElementId),
  ]);
  return events
    .filter(({ id }) => waitingIds.has(id))
    .flatMap((event) =>
      subscriptionOf(event).flatMap(([name, expression]): readonly KeptValue[] => {
        const isKey = name === 'correlation key';
        const isOutside = isKey && event.elementType === 'BOUNDARY_EVENT' && !event.correlatesInActivityScope;
        const stored = isKey ? messages.find(({ elementId }) => elementId === event.id) : undefined;
        const isChanged = changes(scope, isOutside ? around : changed, expression, stored?.correlationKey);
        return isChanged === undefined
          ? []
          : [{ kind: 'SUBSCRIPTION', name, elementId: event.id, scopeKey: scope.key, isChanged }];
      }),
    );
}

function keptProperties(changed: ChangedScope): readonly KeptValue[] {
  const { scope } = changed;
  if (scope.processing.state.instanceOf(scope.key).state !== 'ELEMENT_ACTIVATED') return [];
  return propertiesOf(scope.element).flatMap(([name, expression]): readonly KeptValue[] => {
    const isChanged = changes(scope, changed, expression);
    return isChanged === undefined ? [] : [{ ...placeOf(scope), kind: 'PROPERTY', name, isChanged }];
  });
}

/** A worker has got the variables when it activated the job. A copy that is not refreshed is listed as such. */
function activatedJob({ scope, own, reached }: ChangedScope, isRefreshed: boolean): readonly KeptValue[] {
  const { state } = scope.processing;
  if (state.jobs.get(state.instanceOf(scope.key).jobKey)?.state !== 'ACTIVATED') return [];
  const hasInputs = isFlowNode(scope) && scope.element.inputMappings !== undefined;
  return [...(hasInputs ? own : reached.values())]
    .filter(({ edits }) => isRefreshed || edits !== undefined)
    .map((each) => ({ ...placeOf(scope), kind: 'JOB', name: each.name, isChanged: isChanged(each) }));
}

function keptItems(
  changed: ChangedScope,
  { loop, innerActivity }: MultiInstanceBody,
  isRefreshed: boolean,
): readonly KeptValue[] {
  const { scope, reached, after } = changed;
  const { state } = scope.processing;
  const { loopCardinality, loopCounter, completedChildren, state: phase } = state.instanceOf(scope.key);
  if (phase === 'ELEMENT_ACTIVATING' || loop.inputCollection.kind === 'static') return [];
  const links = linksOfExpression(loop.inputCollection);
  const parts = influenceOn(links, reached)?.parts ?? [];
  const isChanged = changes(scope, changed, loop.inputCollection) === true;
  const kept: KeptValue[] = [];

  const running = new Set([...state.childrenOf(scope.key)].map((child) => child.loopCounter));
  const isFinishedRow = parts.some(({ path: [row], removedItem }) =>
    typeof row === 'number' ? row <= loopCounter && !running.has(row) : removedItem === undefined,
  );
  const { elements } = state.modelOf(scope.value);
  if (completedChildren > 0 && loop.output !== undefined) {
    const isRead = hasInfluencedInput(innerActivity, elements, reached);
    if (isRead || isFinishedRow)
      kept.push({
        ...placeOf(scope),
        kind: 'RESULT',
        name: loop.output.collection,
        isChanged: isRead || isChanged,
      });
  }

  const name = links.find(({ source }) => reached.has(source[0]))?.source[0];
  if (name === undefined || parts.length === 0) return kept;
  const list = valueOf(scope, loop.inputCollection.compiled, after);
  const isStored = state.inputCollections.has(scope.key);
  // A sequential loop that reads its list at each step follows it, unless a row is removed that it has passed.
  const followsList =
    loop.isSequential &&
    !isStored &&
    parts.every(({ path, removedItem = 0 }) => path.length > 0 || removedItem > loopCounter);
  if (!followsList && !(list !== undefined && isList(list) && list.length === loopCardinality))
    kept.push({ ...placeOf(scope), kind: 'LOOP', name, isChanged });
  else if (isStored && !isRefreshed && loopCounter < loopCardinality)
    kept.push({ ...placeOf(scope), kind: 'LOOP', name, isChanged, isRefreshable: true });
  return kept;
}

function earlierResults(changed: ChangedScope): readonly KeptValue[] {
  const { scope, reached } = changed;
  const isContainer = 'startEvents' in scope.element || scope.element.elementType === 'AD_HOC_SUB_PROCESS';
  if (!isContainer) return [];
  const hasChanged = [...reached.values()].some(isChanged);
  return earlierResultsIn(changed).map((result) => ({
    ...result,
    kind: 'RESULT',
    scopeKey: scope.key,
    isChanged: hasChanged,
  }));
}
