/**
 * Moves a token along a compiled path (state/compiled-paths.ts, ADR 178).
 *
 * Invariant: records, keys and the state afterwards are exactly those of the life cycle. Wherever something else could happen
 * between the first and the last record of an element, that element is left to the life cycle.
 */
import type { SequenceFlow } from '@grevy/bpmn';
import type { Key } from '@grevy/protocol';
import { pathEntered } from '../events/process-instance.js';
import { isFailure } from '../failure.js';
import type { Processing } from '../kernel/processing.js';
import type { PathStep } from '../state/compiled-paths.js';
import type { ElementInstance } from '../state/element-instance.js';
import { completeWhenNothingIsActive } from './container.js';
import type { ElementContext, ProcessInstanceValue } from './element.js';
import { chooseFlow } from './exclusive-gateway.js';
import { contextOfInstance, flowScopeOf, takeSequenceFlow, valueFor, valueForFlow } from './transitions.js';

/** A step that the token can take now, with the flows on which it leaves. */
interface Passage {
  readonly step: PathStep;
  readonly flows: readonly SequenceFlow[];
}

/**
 * Activates and completes an element and those that follow it on its path.
 * @returns false, with nothing written, if the element needs the life cycle
 */
export function runCompiledPath(context: ElementContext): boolean {
  const { processing, process } = context;
  const step = processing.state.processModels.pathsOf(process).get(context.element.id);
  if (step?.element !== context.element) return false;
  const scope = flowScopeOf(context);
  const first = isUndisturbed(context, step, scope) ? passageOf(processing, step, scope.key, 0) : undefined;
  if (first === undefined) return false;

  pathEntered(processing.state, scope, step.element);
  writeElement(processing, step, context.key, context.value);
  const flows = followPath(context, first);
  for (const flow of flows) takeSequenceFlow(context, flow);
  if (flows.length === 0) completeWhenNothingIsActive(contextOfInstance(context, scope));
  return true;
}

/** No migration, interruption, modification, compensation or runtime instruction has a part in this activation. */
function isUndisturbed(
  { processing: { state }, key, value }: ElementContext,
  { element }: PathStep,
  scope: ElementInstance,
): boolean {
  return (
    scope.value.processDefinitionKey === value.processDefinitionKey &&
    scope.value.elementId === element.flowScope.id &&
    scope.interruptingElementId === '' &&
    !state.hasLocalVariables(key) &&
    state.compensationSubscriptions.ofHandler(key) === undefined &&
    (state.runtimeInstructions.size === 0 || !state.runtimeInstructions.has(value.processInstanceKey))
  );
}

/** Passes the elements behind the first one. Returns the flows on which the token leaves the path. */
function followPath({ processing, value }: ElementContext, first: Passage): readonly SequenceFlow[] {
  for (let { step, flows } = first; ;) {
    const flow = flows.length === 1 ? flows[0] : undefined;
    const next = flow && step.next.get(flow);
    const passage = next && passageOf(processing, next, value.flowScopeKey, 1);
    if (flow === undefined || passage === undefined) return flows;
    ({ step, flows } = passage);
    processing.pathEvent('SEQUENCE_FLOW_TAKEN', processing.newKey(), valueForFlow(value, flow));
    const key = processing.newKey();
    const target = valueFor(value, step.element, value.flowScopeKey);
    processing.pathCommand('ACTIVATE_ELEMENT', key, target);
    writeElement(processing, step, key, target);
  }
}

/**
 * Undefined if other commands would come between those of the step, or if a gateway needs an instance for its incident.
 * @param commandsBefore 1 if its ACTIVATE_ELEMENT is still to be written
 */
function passageOf(
  processing: Processing,
  step: PathStep,
  scopeKey: Key,
  commandsBefore: 0 | 1,
): Passage | undefined {
  const { element, completesByCommand } = step;
  const commands = commandsBefore + Number(completesByCommand);
  if (commands > 0 && !processing.batch.wouldProcessNext(commands)) return undefined;
  const flows =
    element.elementType === 'EXCLUSIVE_GATEWAY'
      ? chooseFlow(processing, element, scopeKey)
      : element.outgoing;
  return isFailure(flows) ? undefined : { step, flows };
}

function writeElement(processing: Processing, step: PathStep, key: Key, value: ProcessInstanceValue): void {
  processing.pathEvent('ELEMENT_ACTIVATING', key, value);
  processing.pathEvent('ELEMENT_ACTIVATED', key, value);
  if (step.completesByCommand) processing.pathCommand('COMPLETE_ELEMENT', key, value);
  processing.pathEvent('ELEMENT_COMPLETING', key, value);
  processing.pathEvent('ELEMENT_COMPLETED', key, value);
}
