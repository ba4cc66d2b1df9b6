/**
 * Plans which variables a correction or an edit writes, without writing anything (spec 13 §9.7, ADR 312). Starting from the
 * changed variables, it walks down through the running scopes and called processes to find the values that were copied from them,
 * such as mapped inputs and loop items.
 */
import { JSON_NULL, type JsonText, type Key, patternOfMaskedNames } from '@grevy/protocol';
import type { LoopFault } from '@grevy/protocol/correction-reason';
import type { ElementContext } from '../../elements/element.js';
import { ELEMENTS } from '../../elements/registry.js';
import { contextOf } from '../../elements/transitions.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { MAX_UNSELECTED_CORRECTION_SHARE, MAX_VISITED_CORRECTION_SCOPES } from '../../limits.js';
import { forbidden, onProcess } from '../../permissions/guarded.js';
import type { GivenVariable } from '../edited-values.js';
import {
  type FailedStep,
  incidentBeforeCompletion,
  innerInstancesOf,
  mayUpdate,
  scopesAround,
} from '../failed-step.js';
import { linksOfExpression } from '../links.js';
import type { Body } from '../loops/loop-rows.js';
import { mayRead, mayReturn } from '../model-reads.js';
import { CorrectionRejection } from '../rejection.js';
import { ChangedLoop } from './changed-loop.js';
import { type ChangedScope, changeScope } from './changed-scope.js';
import { once } from './copy-changes.js';
import { type ChangedView, influenceOn, type ReachedVariable } from './reached-variables.js';

export interface ChangeRequest {
  readonly given: readonly GivenVariable[];
  /**
   * The selected incidents. In the scopes around them, the input mappings and loop items that depend on the changed variables are
   * always recomputed.
   */
  readonly steps: readonly FailedStep[];
  /**
   * Where else to recompute the input mappings and loop items that depend on the changed variables: nowhere, at other failed
   * steps, or in all scopes. They are always recomputed in the scopes that enclose `steps`.
   */
  readonly refreshes: 'NONE' | 'FAILED_STEPS' | 'ALL';
  readonly maskedVariables: readonly string[];
  /** The violation of the rule for loops that the sender has forced. The values are then written, and no copy follows them. */
  readonly forcedFault?: LoopFault;
  /** Whether the sender has explicitly asked to recompute this mapped input or loop item, regardless of its current value. */
  readonly isNamed?: (scopeKey: Key, name: string, isReached: boolean) => boolean;
}

export interface Write {
  readonly scope: ElementContext;
  readonly name: string;
  readonly value: JsonText;
  /**
   * Whether the request supplies the value. It is false if the value was recomputed from a changed variable, as for a mapped
   * input.
   */
  readonly isGiven: boolean;
  /** Whether the variable is deleted after it has been set to `value`. */
  readonly isRemoved: boolean;
}

export interface PlannedScope extends ChangedScope {
  /**
   * The variables that the parent scope sees before and after the change. For a called process, the parent is its call activity.
   */
  readonly around: ChangedView;
  readonly isRefreshed: boolean;
  /**
   * Returns how the correction changes the items of a multi-instance activity. It is set only if the scope is a multi-instance
   * body.
   */
  readonly loop: (() => ChangedLoop) | undefined;
}

const NOTHING: ChangedView = { reached: new Map(), before: () => undefined, after: () => undefined };

/** The estimated size of the two records that write a variable, not counting the variable's value. */
const BYTES_PER_WRITE = 300;

const COPY_IN_FORBIDDEN_PROCESS =
  'That called process has a copy of the variable. To let it keep the old value, refresh no copies (--no-refresh-copies, or "refreshCopies": false)';

export class ChangePlan {
  /** The planned scopes by key. A scope comes before the scopes inside it. */
  readonly scopes = new Map<Key, PlannedScope>();
  readonly writes = new Map<Key, ReadonlyMap<string, Write>>();
  /**
   * The variables that the request sets, and the input mappings and loop items that are recomputed from them. Variables whose
   * values stay the same are included.
   */
  readonly applied: ReachedVariable[] = [];
  /** The running multi-instance bodies whose input collections read a variable that the plan writes, by key. */
  readonly loops = new Map<Key, ChangedLoop>();
  /** The running multi-instance bodies, each with the variables that it sees and that the plan writes. */
  readonly runningLoops: { readonly body: Body; readonly written: ChangedView['reached'] }[] = [];
  /**
   * Whether the search for scopes that hold copies of the changed variables stopped early, because it reached the scope limit or
   * used up the expression budget.
   */
  hasUnvisitedScopes = false;
  readonly #maskedNames: RegExp | undefined;
  readonly #given = new Map<Key, Map<string, GivenVariable>>();
  readonly #steps: ReadonlyMap<Key, FailedStep>;
  #estimatedBytes = 0;

  /**
   * Plans only the scopes around the selected incidents and the scopes of the variables that the request sets. `ChangePlan.of`
   * also plans the other affected scopes.
   */
  constructor(
    private readonly processing: Processing,
    readonly request: ChangeRequest,
  ) {
    const { steps, given, maskedVariables, refreshes } = request;
    this.#steps = new Map(steps.map((step) => [step.context.key, step]));
    this.#maskedNames = maskedVariables.length === 0 ? undefined : patternOfMaskedNames(maskedVariables);
    for (const each of given) {
      const ofScope = this.#given.get(each.scope.key) ?? new Map<string, GivenVariable>();
      this.#given.set(each.scope.key, ofScope.set(each.name, each));
    }
    for (const { context } of steps) this.#visit(context.key, true);
    for (const key of this.#given.keys()) this.#visit(key, refreshes === 'ALL');
  }

  /** Creates a full plan, which unlike the constructor also covers all other scopes that the request affects. */
  static of(processing: Processing, request: ChangeRequest): ChangePlan | Rejection {
    const { expressionBudget } = processing;
    const plan = new ChangePlan(processing, request);
    if (expressionBudget.isSpent) return new CorrectionRejection({ kind: 'BUDGET_SPENT' });
    if (request.refreshes !== 'ALL') {
      expressionBudget.withShare(2, () => plan.#visitOthers());
      return plan;
    }
    plan.#visitOthers();
    const denial = plan.#missingPermission();
    if (denial !== undefined || !plan.hasUnvisitedScopes) return denial ?? plan;
    return new CorrectionRejection({ kind: expressionBudget.isSpent ? 'BUDGET_SPENT' : 'TOO_MANY_SCOPES' });
  }

  /** Whether a called process gives its copy of a variable back to its caller when it ends. */
  returns({ value }: ElementContext, name: string): boolean {
    const call = this.scopes.get(value.parentElementInstanceKey)?.scope;
    return call !== undefined && mayReturn(call, name);
  }

  /** Whether an old value in a copy can have any effect. It has none if a called process neither reads nor returns the copy. */
  isUsed({ scope, name }: ReachedVariable): boolean {
    return scope.element.elementType !== 'PROCESS' || this.returns(scope, name) || mayRead(scope, name);
  }

  /** The loops whose stored input collections must be replaced, each with its new items. */
  get storedItems(): readonly (readonly [Body, readonly JsonText[]])[] {
    return [...this.loops.values()].flatMap(({ body, itemsToStore }) =>
      itemsToStore ? [[body, itemsToStore]] : [],
    );
  }

  /** Returns a rejection if the plan changes variables in a process, such as a called one, that the sender may not update. */
  #missingPermission(): Rejection | undefined {
    const permittedIds = this.processing.permittedProcessIds('UPDATE_PROCESS_INSTANCE');
    const denied = [...this.scopes.values()].find(
      ({ scope, own }) => own.length > 0 && permittedIds?.includes(scope.value.bpmnProcessId) === false,
    );
    if (denied === undefined) return undefined;
    const { type, reason } = forbidden(onProcess('UPDATE_PROCESS_INSTANCE', denied.scope.value));
    return new Rejection(type, `${reason}. ${COPY_IN_FORBIDDEN_PROCESS}`);
  }

  /**
   * Adds the other affected scopes to the plan: those with input mappings or loop items that depend on the corrected variables.
   * They must be updated now, because a later correction could not tell an outdated value from one that a worker has changed.
   */
  #visitOthers(): void {
    const { state, environment } = this.processing;
    const { refreshes } = this.request;
    const keys = new Set([...this.scopes].flatMap(([key, { own }]) => (own.length > 0 ? key : [])));
    search: for (const key of keys) {
      if (!mayUpdate({ processing: this.processing, value: state.instanceOf(key).value })) continue;
      for (const inner of innerInstancesOf(state, key)) {
        this.hasUnvisitedScopes = keys.size >= MAX_VISITED_CORRECTION_SCOPES;
        if (this.hasUnvisitedScopes) break search;
        keys.add(inner.key);
      }
    }
    const maxBytes = environment.limits.maxBatchBytes * MAX_UNSELECTED_CORRECTION_SHARE;
    if (refreshes === 'FAILED_STEPS')
      for (const key of keys)
        if (incidentBeforeCompletion(state, key) !== undefined) this.#visit(key, true, maxBytes);
    for (const key of keys) this.#visit(key, refreshes === 'ALL');
  }

  /** Plans the changes of a scope and of its enclosing scopes, skipping scopes that are already planned. */
  #visit(key: Key, refreshes: boolean, maxBytes = Infinity): void {
    const { processing, request } = this;
    if (this.scopes.has(key)) return;
    const instance = processing.state.instanceOf(key);
    const parentKey = processing.state.parentScopeOf(key) ?? instance.value.parentElementInstanceKey;
    let around = this.scopes.get(parentKey);
    const scopes = around
      ? [contextOf(processing, ELEMENTS, key, instance.value)]
      : scopesAround(processing, key);
    for (const scope of scopes) {
      const known = this.scopes.get(scope.key);
      if (known !== undefined) {
        around = known;
        continue;
      }
      const changed = changeScope(scope, around ?? NOTHING, {
        given: this.#given.get(scope.key) ?? new Map(),
        isNamed: (name, isReached) => request.isNamed?.(scope.key, name, isReached) === true,
        loop: around?.loop,
        maskedNames: this.#maskedNames,
        result: this.#steps.get(scope.key)?.result ?? new Map(),
        refreshes,
        keepsCopies: request.forcedFault !== undefined,
        listsInputs: this.#steps.has(scope.key),
        findsOutdated: this.#steps.has(key),
      });
      const bytes = changed.own
        .flatMap(writeOf)
        .reduce((sum, { value }) => sum + BYTES_PER_WRITE + 2 * value.length, this.#estimatedBytes);
      const followsParent = around === undefined || around.isRefreshed || around.reached.size === 0;
      const isRefreshed = refreshes && followsParent && bytes <= maxBytes;
      const body = runningBodyOf(scope);
      const refreshesItems = isRefreshed && request.forcedFault === undefined;
      const loop = body && once(() => new ChangedLoop(body, changed, refreshesItems));
      const written = body && this.#writtenAmong(changed);
      const isReached = written && influenceOn(linksOfExpression(body.element.loop.inputCollection), written);
      const changedLoop = isReached && loop?.();
      // Planning stops once the expression budget is spent. Every further evaluation would fail, and such a failure would be
      // misread, for example as an empty input collection.
      if (processing.expressionBudget.isSpent) return void (this.hasUnvisitedScopes = true);
      if (isRefreshed) this.#estimatedBytes = bytes;
      if (changedLoop !== undefined) this.loops.set(scope.key, changedLoop);
      if (body && written) this.runningLoops.push({ body, written });
      around = { ...changed, around: around ?? NOTHING, isRefreshed, loop };
      this.#add(around);
    }
  }

  /** Leaves out the copies that the plan does not refresh. */
  #writtenAmong({ reached }: ChangedScope): ChangedView['reached'] {
    const isWritten = ({ scope, edits }: ReachedVariable) =>
      edits !== undefined || this.scopes.get(scope.key)?.isRefreshed === true;
    return new Map([...reached].filter(([, variable]) => isWritten(variable)));
  }

  #add(planned: PlannedScope): void {
    const { scope, own, isRefreshed } = planned;
    this.scopes.set(scope.key, planned);
    const applied = own.filter(
      ({ edits, stale, value, previous }) =>
        edits !== undefined || (isRefreshed && (stale === undefined || value !== previous)),
    );
    this.applied.push(...applied);
    const writes = new Map(applied.flatMap(writeOf).map((write) => [write.name, write]));
    if (writes.size > 0) this.writes.set(scope.key, writes);
  }
}

function runningBodyOf(scope: ElementContext): Body | undefined {
  const { processing, element, key } = scope;
  if (element.elementType !== 'MULTI_INSTANCE_BODY' || !mayUpdate(scope)) return undefined;
  return processing.state.instanceOf(key).state === 'ELEMENT_ACTIVATED' ? { ...scope, element } : undefined;
}

function writeOf({ scope, name, previous, value, uncovered, edits }: ReachedVariable): readonly Write[] {
  const isGiven = edits !== undefined;
  if (!isGiven && value === previous) return [];
  return [{ scope, name, value: value ?? uncovered ?? JSON_NULL, isGiven, isRemoved: value === undefined }];
}
