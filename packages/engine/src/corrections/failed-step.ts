/** An element instance with an incident, and the scopes around it. */
import {
  documentEntries,
  EMPTY_DOCUMENT,
  type IncidentValue,
  type JsonText,
  type Key,
  keyToText,
} from '@grevy/protocol';
import type { CorrectionScope } from '@grevy/protocol/correction-reason';
import type { ElementContext } from '../elements/element.js';
import { ELEMENTS } from '../elements/registry.js';
import { contextOf } from '../elements/transitions.js';
import type { Processing } from '../kernel/processing.js';
import type { ElementInstance } from '../state/element-instance.js';
import type { EngineState } from '../state/engine-state.js';
import { ownEventTrigger } from '../state/stored-triggers.js';

export interface FailedStep {
  readonly incidentKey: Key;
  readonly incident: IncidentValue;
  readonly context: ElementContext;
  /** The scopes from the step's process instance down to the step itself. */
  readonly scopes: readonly ElementContext[];
  /** The scopes from the outermost calling process down to the call activity. */
  readonly callers: readonly ElementContext[];
  /**
   * Whether resolving the incident evaluates the input mappings again, and also the input element of a multi-instance activity.
   */
  readonly repeatsActivation: boolean;
  /** The variables with which the step was completed. A retry merges them again. */
  readonly result: ReadonlyMap<string, JsonText>;
}

/**
 * Returns the scopes from the outermost calling process down to this one, or none if the element instance or its definition is
 * gone.
 */
export function scopesAround(processing: Processing, key: Key): readonly ElementContext[] {
  const { state } = processing;
  const path: ElementContext[] = [];
  let instance = state.elementInstances.get(key);
  while (instance !== undefined && !state.hasLostDefinition(instance.value)) {
    path.push(contextOf(processing, ELEMENTS, instance.key, instance.value));
    instance = state.elementInstances.get(
      state.parentScopeOf(instance.key) ?? instance.value.parentElementInstanceKey,
    );
  }
  return path.reverse();
}

export function failedStepOf(
  processing: Processing,
  incidentKey: Key,
  incident: IncidentValue,
): FailedStep | undefined {
  const { state } = processing;
  const path = scopesAround(processing, incident.elementInstanceKey);
  const context = path.at(-1);
  if (context === undefined) return undefined;
  const start = path.findIndex(({ value }) => value.processInstanceKey === incident.processInstanceKey);
  const isRepeated = incident.jobKey < 0 && repeatsActivation(context);
  const trigger = isRepeated ? undefined : ownEventTrigger(state, context.key);
  return {
    incidentKey,
    incident,
    context,
    scopes: path.slice(start),
    callers: path.slice(0, start),
    repeatsActivation: isRepeated,
    result: new Map(documentEntries(trigger?.variables ?? EMPTY_DOCUMENT)),
  };
}

/** The element instances inside a scope, or the process instance that a call activity has started. */
export function innerInstancesOf(state: EngineState, key: Key): readonly ElementInstance[] {
  const called = state.elementInstances.get(state.instanceOf(key).calledChildInstanceKey);
  const inner = called === undefined ? [...state.childrenOf(key)] : [called];
  return inner.filter(({ value }) => !state.hasLostDefinition(value));
}

/** Returns the key of the incident of an element instance or its job, unless the instance is already completing. */
export function incidentBeforeCompletion(state: EngineState, key: Key): Key | undefined {
  const instance = state.instanceOf(key);
  if (instance.state === 'ELEMENT_COMPLETING') return undefined;
  return state.incidentOfElement(key) ?? state.incidentOfJob(instance.jobKey);
}

/**
 * Whether the scope has an incident whose resolution evaluates the input mappings again, and also the input element of a
 * multi-instance activity.
 */
export function repeatsActivation({
  processing: { state },
  key,
}: Pick<ElementContext, 'processing' | 'key'>): boolean {
  return state.instanceOf(key).state === 'ELEMENT_ACTIVATING' && state.incidentOfElement(key) !== undefined;
}

/** Whether the sender may update the scope's instance. A sender must neither see nor change values in other processes. */
export function mayUpdate({ processing, value }: Pick<ElementContext, 'processing' | 'value'>): boolean {
  const permittedIds = processing.permittedProcessIds('UPDATE_PROCESS_INSTANCE');
  return (
    permittedIds?.includes(value.bpmnProcessId) !== false &&
    !processing.state.isBanned(value.processInstanceKey)
  );
}

export function scopeOf({ element, key }: ElementContext): CorrectionScope {
  return { elementId: element.id, scopeKey: keyToText(key) };
}
