/**
 * A chain is a command with all its follow-up commands. This file tells whether a chain activates an element for the first time,
 * or repeats it in a loop or recursion (ADR 266).
 * Invariant: a chain has only finitely many first activations, because models and multi-instance collections are finite.
 */
import { type Key, NO_KEY, type ProcessInstanceValue } from '@grevy/protocol';
import { MAX_OBSERVED_SCOPES } from '../limits.js';
import type { EngineState } from '../state/engine-state.js';
import { RecentMap } from './recent-map.js';

interface FiniteScope {
  /** The id of the scope's process, and the ids of all processes that have called it. */
  readonly processIds: readonly string[];
  /**
   * The ids of the elements that were activated in the scope. It is undefined for a multi-instance body, which activates its
   * activity once for each item.
   */
  readonly activatedIds: Set<string> | undefined;
}

/**
 * The data that loop detection keeps for a scope. A scope that a loop has activated again is just marked `repeated`, because
 * every activation inside it is a repetition too.
 */
type Scope = FiniteScope | 'repeated';

const SCOPE_TYPES = /PROCESS|MULTI_INSTANCE_BODY|CALL_ACTIVITY/;

/** Returns the key of an element's flow scope or, for a called process, of its call activity. */
export function parentKeyOf(value: ProcessInstanceValue): Key {
  return value.bpmnElementType === 'PROCESS' ? value.parentElementInstanceKey : value.flowScopeKey;
}

export class Repetitions {
  /** The virtual scope that contains all root instances. */
  readonly #top: FiniteScope = { processIds: [], activatedIds: new Set() };
  /**
   * The scopes that were tracked first, which are never evicted. Otherwise a large multi-instance activity inside a loop would
   * evict the loop's scope, and the loop would go undetected.
   */
  readonly #oldestScopes = new Map<Key, Scope>();
  readonly #recentScopes = new RecentMap<Key, Scope>(MAX_OBSERVED_SCOPES);

  /** Whether activating the element now would repeat an earlier activation, as happens in a loop or a recursion. */
  isRepetition(value: ProcessInstanceValue, state: EngineState): boolean {
    return repeatsIn(this.#scopeOf(parentKeyOf(value), state), value);
  }

  end(key: Key): void {
    if (!this.#oldestScopes.delete(key)) this.#recentScopes.take(key);
  }

  /**
   * Records the activation of an element, and returns whether it repeats an earlier activation, as happens in a loop or a
   * recursion.
   */
  activate(key: Key, value: ProcessInstanceValue, state: EngineState): boolean {
    const parent = this.#scopeOf(parentKeyOf(value), state);
    const isRepeated = repeatsIn(parent, value);
    if (parent !== 'repeated') parent.activatedIds?.add(value.elementId);
    if (SCOPE_TYPES.test(value.bpmnElementType))
      this.#remember(key, scopeWithin(isRepeated ? 'repeated' : parent, value));
    return isRepeated;
  }

  /** Returns a tracked scope. A scope that predates the tracking, or was evicted, is derived from its enclosing scopes. */
  #scopeOf(scopeKey: Key, { elementInstances }: EngineState): Scope {
    const unknown: (readonly [Key, ProcessInstanceValue])[] = [];
    let key = scopeKey;
    let scope = this.#known(key);
    while (scope === undefined) {
      const value = elementInstances.get(key)?.value;
      // The scope is no longer in the state, because it has ended earlier in this batch. No activation in it counts as a
      // repetition.
      if (value === undefined) return { processIds: [], activatedIds: undefined };
      unknown.push([key, value]);
      key = parentKeyOf(value);
      scope = this.#known(key);
    }
    for (const [innerKey, value] of unknown.reverse()) {
      scope = scopeWithin(scope, value);
      this.#remember(innerKey, scope);
    }
    return scope;
  }

  #known(key: Key): Scope | undefined {
    return key === NO_KEY ? this.#top : (this.#oldestScopes.get(key) ?? this.#recentScopes.get(key));
  }

  #remember(key: Key, scope: Scope): void {
    const scopes = this.#oldestScopes.size < MAX_OBSERVED_SCOPES ? this.#oldestScopes : this.#recentScopes;
    scopes.set(key, scope);
  }
}

function repeatsIn(scope: Scope, { elementId }: ProcessInstanceValue): boolean {
  return scope === 'repeated' || scope.activatedIds?.has(elementId) === true;
}

function scopeWithin(parent: Scope, { bpmnElementType, bpmnProcessId }: ProcessInstanceValue): Scope {
  const isProcess = bpmnElementType === 'PROCESS';
  if (parent === 'repeated' || (isProcess && parent.processIds.includes(bpmnProcessId))) return 'repeated';
  return {
    processIds: isProcess ? [...parent.processIds, bpmnProcessId] : parent.processIds,
    activatedIds: bpmnElementType === 'MULTI_INSTANCE_BODY' ? undefined : new Set(),
  };
}
