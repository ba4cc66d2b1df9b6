/**
 * Lists the values, such as local copies and activated jobs, that stay as they are although the request changes the variable that
 * they came from (spec 13 §9.7).
 */
import { isFinished } from '../../state/job.js';
import type { CatchEvent, Expression } from '@grevy/bpmn';
import { JSON_NULL, type JsonText } from '@grevy/protocol';
import type { KeptValueKind, NamedRows } from '@grevy/protocol/correction-reason';
import type { ReportedKeptValue } from '@grevy/protocol/correction-report';
import { scalarsOf } from '@grevy/protocol/masked-placeholder';
import type { VariablePath } from '@grevy/protocol/variable-path';
import { masksAt } from '../../behaviours/variables/masked-values.js';
import type { ElementContext } from '../../elements/element.js';
import { isFlowNode } from '../../elements/transitions.js';
import { MAX_REPORTED_CHANGES } from '../../limits.js';
import { missesFailedItems, namedRows } from '../checks/finished-rows.js';
import { textOf, valueOf } from '../copies.js';
import { type GivenVariable, valueAt } from '../edited-values.js';
import { mayUpdate, scopesAround } from '../failed-step.js';
import { linksOfExpression } from '../links.js';
import { type Origin, originsOf } from '../origins.js';
import { localValue } from '../parsed-variables.js';
import type { ChangePlan, PlannedScope } from '../plan/change-plan.js';
import type { ChangedLoop } from '../plan/changed-loop.js';
import type { ChangedScope } from '../plan/changed-scope.js';
import { type ChangedView, influenceOn, type ReachedVariable } from '../plan/reached-variables.js';
import { earlierResultsIn, finishedItemsResult } from './earlier-results.js';
import { propertiesOf, subscriptionOf } from './evaluated-expressions.js';

interface KeptValue extends Pick<
  ReportedKeptValue,
  'name' | 'elementId' | 'scopeKey' | 'isUncertain' | 'isReturned' | 'isFinished'
> {
  readonly kind: KeptValueKind;
  /**
   * Whether the value that the element keeps is outdated: computing it again from the corrected variables would give another
   * result.
   */
  readonly isChanged: boolean;
  readonly isRefreshable?: boolean;
  readonly rows?: NamedRows;
}

export class KeptValues {
  #isIncomplete: boolean;
  readonly #values = new Map<string, KeptValue>();

  constructor(private readonly plan: ChangePlan) {
    this.#isIncomplete = plan.hasUnvisitedScopes;
    for (const loop of plan.loops.values()) this.#add(keptRows(plan, loop));
    this.#add(forcedLoop(plan));
    for (const planned of plan.scopes.values()) {
      const values = this.#ofScope(planned);
      // Once the budget for evaluating expressions is used up, every evaluation fails, which would look like a changed result. So
      // mark the report as incomplete instead of adding these values.
      if (planned.scope.processing.expressionBudget.isSpent) this.#isIncomplete = true;
      else this.#add(values);
    }
    this.#addSources(plan.request.given);
  }

  #ofScope(changed: PlannedScope): readonly KeptValue[] {
    const { scope, own, reached, hiding, around, isRefreshed } = changed;
    const isProcess = scope.element.elementType === 'PROCESS';
    const at = placeOf(scope);
    const copies = own
      .filter(({ edits, stale }) => stale !== undefined || (edits === undefined && !isRefreshed))
      .filter((copy) => this.plan.isUsed(copy))
      .map((copy): KeptValue => ({
        ...at,
        kind: isProcess ? 'CALLED_PROCESS' : 'COPY',
        name: copy.name,
        isChanged: isChanged(copy),
        isRefreshable: copy.stale === undefined,
        ...(isProcess && this.plan.returns(scope, copy.name) && { isReturned: true }),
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
    const results = [
      ...finishedItemsResult(changed, this.plan.loops.get(scope.key)),
      ...earlierResultsIn(changed, this.plan.loops),
    ];
    return [
      ...copies,
      ...outdated,
      ...hidden,
      ...subscriptions,
      ...keptProperties(changed),
      ...activatedJob(changed, isRefreshed),
      ...results.map((result): KeptValue => ({ ...at, ...result, kind: 'RESULT' })),
    ];
  }

  /**
   * Adds a warning for each variable whose value in a called process differs from the caller's value. A step in the called
   * process reads its own copy, so correcting the caller's variable may have no effect on it.
   */
  addDiverged(origins: readonly Origin[]): void {
    for (const {
      scope,
      path: [name],
      end,
    } of origins)
      if (end === 'diverged' && this.plan.scopes.get(scope.key)?.reached.has(name) !== true)
        this.#add([{ ...placeOf(scope), kind: 'CALLED_PROCESS', name, isChanged: true, isUncertain: true }]);
  }

  #add(values: readonly KeptValue[]): void {
    for (const value of values) {
      const id = JSON.stringify([value.kind, value.name, value.elementId, value.scopeKey, value.rows]);
      if (this.#values.get(id)?.isChanged !== true) this.#values.set(id, value);
    }
  }

  /**
   * The correction may set a variable that was copied from an outer scope or from a calling instance. This reports that the
   * original variable keeps its old value.
   */
  #addSources(given: readonly GivenVariable[]): void {
    const ids = new Set(given.map(({ scope, name }) => `${scope.key} ${name}`));
    for (const variable of given) {
      const scopes = scopesAround(variable.scope.processing, variable.scope.key);
      for (const edit of variable.edits) {
        const isChanged = edit.value !== valueAt(variable, edit.path);
        for (const { scope, path, end } of originsOf(scopes, edit.path)) {
          const [name] = path;
          if (end === 'caller') this.#add([{ ...placeOf(scope), kind: 'CALLER', name, isChanged }]);
          const previous = localValue(scope, name);
          if (ids.has(`${scope.key} ${name}`) || previous === undefined) continue;
          const isCurrent =
            edit.value === valueAt({ scope, previous }, path) &&
            !this.#mayBeHidden(variable, scope, path, edit.value);
          this.#add([{ ...placeOf(scope), kind: 'SOURCE', name, isChanged: isChanged && !isCurrent }]);
        }
      }
    }
  }

  /**
   * Returns whether the original of a copied variable might be masked for the user who sent the correction. If so, the user is
   * always warned that the original differs, without any comparison. A warning that depended on the value would let the user test
   * guesses of it.
   */
  #mayBeHidden(
    copy: GivenVariable,
    source: ElementContext,
    path: VariablePath,
    value: JsonText = JSON_NULL,
  ): boolean {
    if (copy.scope.value.processInstanceKey !== source.value.processInstanceKey) return true;
    const masks = masksAt(source.processing.state, copy.scope.key, this.plan.request);
    if (masks === undefined) return false;
    return (
      path.some((step) => typeof step === 'string' && masks.names.test(step)) ||
      [...scalarsOf([[path[0], value]], masks.names)].some(({ isMasked }) => isMasked) ||
      masks.values.some((masked) => value.includes(JSON.stringify(masked).slice(1, -1)))
    );
  }

  /**
   * Builds the report of the places that still have an old value after the correction. All instances of one element share an
   * entry.
   */
  report(): { readonly kept: readonly ReportedKeptValue[]; readonly hasMoreKept: boolean } {
    const groups = Map.groupBy(
      this.#values.values(),
      ({ kind, name, elementId, isRefreshable = false, isReturned, isFinished, rows }) =>
        JSON.stringify([kind, name, elementId, isRefreshable, isReturned, isFinished, rows]),
    );
    const kept = [...groups.values()].slice(0, MAX_REPORTED_CHANGES).flatMap((group) => {
      const changed = group.filter((each) => each.isChanged);
      return group.slice(0, 1).map(({ isChanged: _, isRefreshable = false, ...first }) => ({
        ...first,
        isRefreshable,
        changedScopeKey: changed[0]?.scopeKey,
        count: group.length,
        changedCount: changed.length,
      }));
    });
    return { kept, hasMoreKept: this.#isIncomplete || groups.size > kept.length };
  }
}

function placeOf({ element, key }: ElementContext): Pick<KeptValue, 'elementId' | 'scopeKey'> {
  return { elementId: element.id, scopeKey: key };
}

function isChanged({ stale, value, previous }: ReachedVariable): boolean {
  return stale !== undefined || value !== previous;
}

/**
 * Returns whether an expression's result changes, or undefined if the request changes nothing that the expression reads.
 * @param stored the instance's current result, if the state has it as a string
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

/**
 * Lists the corrected variables whose old values a worker has already received with an activated job. Local copies that the
 * correction does not recompute are left out, because they are reported as COPY.
 */
function activatedJob({ scope, own, reached }: ChangedScope, isRefreshed: boolean): readonly KeptValue[] {
  const { state } = scope.processing;
  const job = state.jobs.get(state.instanceOf(scope.key).jobKey);
  if (job?.state !== 'ACTIVATED' && !isFinished(job)) return [];
  const hasInputs = isFlowNode(scope) && scope.element.inputMappings !== undefined;
  return [...(hasInputs ? own : reached.values())]
    .filter(({ edits }) => isRefreshed || edits !== undefined)
    .map((each) => ({
      ...placeOf(scope),
      kind: 'JOB',
      name: each.name,
      isChanged: isChanged(each),
      ...(isFinished(job) && { isFinished: true }),
    }));
}

/** Lists the edited rows that a loop has finished, and its stored items if those are not refreshed. */
function keptRows(plan: ChangePlan, loop: ChangedLoop): readonly KeptValue[] {
  const { body, before, finishedRows, stored, isRefreshed } = loop;
  if (plan.request.forcedFault?.stepId === body.element.id) return [];
  const { reached } = plan.scopes.get(body.key) ?? {};
  const links = linksOfExpression(body.element.loop.inputCollection);
  const name = links.find(({ source }) => reached?.has(source[0]))?.source[0] ?? '';
  const kept = { ...placeOf(body), kind: 'LOOP', name, isChanged: true } as const;
  const rows = namedRows(missesFailedItems(plan, loop) ? 'SAME_INPUTS' : 'FINISHED', finishedRows);
  // An item whose row is unknown may belong to any of the edited rows.
  const outdated = (stored === undefined || isRefreshed ? [] : before.items).filter(
    ({ row, phase }) => phase === 'waiting' && loop.changeOf(row)?.parts.length !== 0,
  );
  const isChanged = outdated.some((item) => item.row === undefined || loop.refreshed(item) !== item.text);
  const isRefreshable = plan.request.forcedFault === undefined;
  return [
    ...(rows.count > 0 ? [{ ...kept, rows }] : []),
    ...(outdated.length > 0 ? [{ ...kept, isChanged, isRefreshable }] : []),
  ];
}

/** Reports the loop whose rule the sender has overridden. */
function forcedLoop({ request: { forcedFault }, scopes }: ChangePlan): readonly KeptValue[] {
  if (forcedFault === undefined) return [];
  const { stepId, list } = forcedFault;
  const body = [...scopes.values()].find(({ scope, loop }) => loop && scope.element.id === stepId)?.scope;
  return body ? [{ ...placeOf(body), kind: 'LOOP', name: list, isChanged: true, isUncertain: true }] : [];
}
