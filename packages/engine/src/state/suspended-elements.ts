/** Determines which elements a suspension affects (spec 36 §2). Appliers and handlers use the same rule. */
import type { Key } from '@grevy/protocol';
import { type ElementInstance, isTerminating } from './element-instance.js';
import type { EngineState } from './engine-state.js';
import type { JobState } from './job.js';

/** The keys by which a job, a user task or an incident refers to its element instance. */
export interface ElementReference {
  readonly processInstanceKey: Key;
  readonly elementInstanceKey: Key;
}

/**
 * Whether an element is suspended. An element that a cancellation is terminating is not, so that its listeners can run. Elements
 * that the cancellation has not reached yet stay suspended, so no worker gets their jobs.
 */
export function isSuspended(state: EngineState, element: ElementReference): boolean {
  if (!state.suspensions.has(element.processInstanceKey)) return false;
  return ![element.processInstanceKey, element.elementInstanceKey].every((key) => {
    const instance = state.elementInstances.get(key);
    return instance !== undefined && isTerminating(instance);
  });
}

/** Returns the state for a job that waits for a worker: SUSPENDED if its element is suspended, and ACTIVATABLE otherwise. */
export function waitingStateOf(state: EngineState, job: ElementReference): JobState {
  return isSuspended(state, job) ? 'SUSPENDED' : 'ACTIVATABLE';
}

/** Yields an element instance and all its descendants, without the instances of called processes. */
export function* elementsWithin(
  state: EngineState,
  scopeKey: Key,
): Generator<ElementInstance, void, undefined> {
  const pending = [state.instanceOf(scopeKey)];
  for (const instance of pending) {
    yield instance;
    if (instance.childCount > 0) for (const child of state.childrenOf(instance.key)) pending.push(child);
  }
}

export function dueTimerKeysOf(state: EngineState, processInstanceKey: Key, nowMs: number): readonly Key[] {
  return [...elementsWithin(state, processInstanceKey)]
    .flatMap(({ key }) => [...state.timers.ofOwner(key)])
    .flatMap(({ key, value }) => (value.dueDate <= nowMs ? key : []));
}
