/** Follows a correction from the outermost calling process down to the step with the incident (spec 13 §9.7, ADR 312). */
import type { MultiInstanceBody } from '@grevy/bpmn';
import {
  documentEntries,
  type DocumentEntry,
  EMPTY_DOCUMENT,
  type IncidentValue,
  type Key,
  keyToText,
  type ValueOf,
} from '@grevy/protocol';
import type { ElementContext } from '../elements/element.js';
import { ELEMENTS } from '../elements/registry.js';
import { contextOf } from '../elements/transitions.js';
import type { Processing } from '../kernel/processing.js';
import { Rejection } from '../kernel/rejection.js';
import { type CorrectedVariables, correctHiding, correctScope } from './corrected-scope.js';
import { findObstacle, repeatsActivation } from './obstacles.js';

export interface CorrectionPlan {
  /** By scope, outermost first. All are in the incident's own process instance. */
  readonly writes: ReadonlyMap<Key, readonly DocumentEntry[]>;
  /** The loops around the step whose input collection reads a corrected variable. */
  readonly loops: readonly ElementContext<MultiInstanceBody>[];
}

export function planCorrection(
  processing: Processing,
  incident: IncidentValue,
  { variables, localVariables }: ValueOf<'VARIABLE_DOCUMENT'>,
): CorrectionPlan | Rejection {
  const { state } = processing;
  const { processInstanceKey } = incident;
  const scopes = scopesDownTo(processing, incident.elementInstanceKey);
  const step = scopes.at(-1);
  if (step === undefined)
    return new Rejection(
      'INVALID_STATE',
      `Expected to correct the variables of '${incident.elementId}', but the element or its definition is gone`,
    );
  const isOwn = ({ value }: ElementContext) => value.processInstanceKey === processInstanceKey;
  const documents = [{ scopeKey: processInstanceKey, variables }, ...localVariables];
  const foreign = documents.find(
    ({ scopeKey }) => !scopes.some((scope) => scope.key === scopeKey && isOwn(scope)),
  );
  if (foreign !== undefined)
    return new Rejection(
      'INVALID_ARGUMENT',
      `Expected the scope with key '${keyToText(foreign.scopeKey)}' to be the element with the incident or to contain it`,
    );

  const permittedIds = processing.permittedProcessIds('UPDATE_PROCESS_INSTANCE');
  const corrected: CorrectedVariables = new Map();
  const writes = new Map<Key, readonly DocumentEntry[]>();
  const loops: ElementContext<MultiInstanceBody>[] = [];
  for (const [index, scope] of scopes.entries()) {
    const { element, key, value } = scope;
    const isProcess = element.elementType === 'PROCESS';
    if (isProcess) enterProcess(scope, scopes[index - 1], corrected);
    // A calling process is not changed. Assuming the values there shows which inputs of the called process are stale.
    const given = documents.filter(({ scopeKey }) => scopeKey === (isProcess ? processInstanceKey : key));
    for (const [name, text] of given.flatMap((each) => documentEntries(each.variables)))
      corrected.set(name, {
        value: text,
        previous: state.localVariable(key, name)?.value,
        isGiven: true,
        scope,
      });

    if (scope === step) correctStep(step, incident, corrected);
    else correctScope(scope, corrected, permittedIds?.includes(value.bpmnProcessId) ?? true);
    if (!isOwn(scope)) continue;
    const entries = [...corrected].flatMap(([name, variable]): DocumentEntry[] =>
      variable.scope === scope && variable.value !== undefined ? [[name, variable.value]] : [],
    );
    if (entries.length > 0) writes.set(key, entries);
    if (element.elementType === 'MULTI_INSTANCE_BODY' && readsAny(element, corrected))
      loops.push({ ...scope, element });
  }
  const obstacle = findObstacle(step, incident, corrected);
  return obstacle === undefined
    ? { writes, loops }
    : new Rejection(
        'INVALID_STATE',
        `Nothing was changed. The correction would not reach '${step.element.id}', because ${obstacle}`,
      );
}

function scopesDownTo(processing: Processing, key: Key): readonly ElementContext[] {
  const { state } = processing;
  const scopes: ElementContext[] = [];
  let instance = state.elementInstances.get(key);
  while (instance !== undefined && !state.hasLostDefinition(instance.value)) {
    scopes.push(contextOf(processing, ELEMENTS, instance.key, instance.value));
    instance = state.elementInstances.get(
      state.parentScopeOf(instance.key) ?? instance.value.parentElementInstanceKey,
    );
  }
  return scopes.reverse();
}

/** A name may mean something else in the caller, so what the caller has computed from it is never refreshed. */
function enterProcess(
  scope: ElementContext,
  call: ElementContext | undefined,
  corrected: CorrectedVariables,
): void {
  const passesAll = call?.element.elementType === 'CALL_ACTIVITY' && call.element.propagateAllParentVariables;
  for (const [name, passed] of corrected) {
    const previous = scope.processing.state.localVariable(scope.key, name)?.value;
    const isReceived = previous !== undefined && (passesAll || passed.scope === call);
    if (!isReceived || passed.value === passed.previous) corrected.delete(name);
    else
      corrected.set(name, {
        value: passed.value === previous ? previous : undefined,
        previous,
        isGiven: false,
        scope,
      });
  }
}

function correctStep(step: ElementContext, incident: IncidentValue, corrected: CorrectedVariables): void {
  if (repeatsActivation(step, incident)) {
    for (const name of corrected.keys()) correctHiding(step, corrected, name);
    return;
  }
  // A value for a variable of the step's result corrects that result, and not the inputs from which the result came.
  const result = step.processing.state.ownEventTrigger(step.key)?.variables ?? EMPTY_DOCUMENT;
  const ofResult = documentEntries(result).map(([name]) => [name, corrected.get(name)] as const);
  for (const [name] of ofResult) corrected.delete(name);
  correctScope(step, corrected, true);
  for (const [name, variable] of ofResult) {
    if (variable?.isGiven === true) corrected.set(name, { ...variable, scope: step });
    else corrected.delete(name);
  }
}

function readsAny({ loop: { inputCollection } }: MultiInstanceBody, corrected: CorrectedVariables): boolean {
  return (
    inputCollection.kind === 'feel' && inputCollection.compiled.freeNames.some((name) => corrected.has(name))
  );
}
