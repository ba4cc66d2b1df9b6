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
import { MAX_VISITED_CORRECTION_SCOPES } from '../limits.js';
import { ownEventTrigger } from '../state/stored-triggers.js';

export interface FailedStep {
  readonly incident: IncidentValue;
  readonly context: ElementContext;
  /** From the step's process instance down to the step itself. */
  readonly scopes: readonly ElementContext[];
  /** From the outermost calling process down to the call activity. */
  readonly callers: readonly ElementContext[];
  /** Whether resolving the incident computes the loop item and the input mappings again. */
  readonly repeatsActivation: boolean;
  /** The variables with which the step was completed. A retry merges them again. */
  readonly result: ReadonlyMap<string, JsonText>;
}

/** Undefined if the element instance or its definition is gone. */
export function failedStepOf(processing: Processing, incident: IncidentValue): FailedStep | undefined {
  const { state } = processing;
  const path: ElementContext[] = [];
  let instance = state.elementInstances.get(incident.elementInstanceKey);
  while (instance !== undefined && !state.hasLostDefinition(instance.value)) {
    path.push(contextOf(processing, ELEMENTS, instance.key, instance.value));
    instance = state.elementInstances.get(
      state.parentScopeOf(instance.key) ?? instance.value.parentElementInstanceKey,
    );
  }
  const context = path.reverse().at(-1);
  if (context === undefined) return undefined;
  const start = path.findIndex(({ value }) => value.processInstanceKey === incident.processInstanceKey);
  const repeatsActivation =
    incident.jobKey < 0 && state.instanceOf(context.key).state === 'ELEMENT_ACTIVATING';
  const trigger = repeatsActivation ? undefined : ownEventTrigger(state, context.key);
  return {
    incident,
    context,
    scopes: path.slice(start),
    callers: path.slice(0, start),
    repeatsActivation,
    result: new Map(documentEntries(trigger?.variables ?? EMPTY_DOCUMENT)),
  };
}

/** The failed steps inside these scopes that have yet to use their inputs. Called instances are not searched. */
export function* failedStepsIn(processing: Processing, scopeKeys: readonly Key[]): Generator<FailedStep> {
  const { state } = processing;
  const visited = new Set(scopeKeys);
  for (const scopeKey of visited) {
    for (const child of state.childrenOf(scopeKey)) {
      if (visited.add(child.key).size > MAX_VISITED_CORRECTION_SCOPES) return;
      const key = state.incidentOfElement(child.key) ?? state.incidentOfJob(child.jobKey);
      const incident =
        key === undefined || child.state === 'ELEMENT_COMPLETING' ? undefined : state.incidents.get(key);
      const step = incident && failedStepOf(processing, incident.value);
      if (step !== undefined) yield step;
    }
  }
}

export function scopeOf({ element, key }: ElementContext): CorrectionScope {
  return { elementId: element.id, scopeKey: keyToText(key) };
}
