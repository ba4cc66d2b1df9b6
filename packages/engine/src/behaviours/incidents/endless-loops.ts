/**
 * Stops a loop in a process that has run too many steps without waiting (ADR 266). One token of the call hierarchy gets an
 * incident, and its other tokens pause until that incident is resolved.
 */
import type { Key, ProcessInstanceValue } from '@grevy/protocol';
import type { LoopBudget } from '../../chains/loop-budget.js';
import { loopFailure, loopMessage } from '../../chains/loop-incident.js';
import type { ElementContext } from '../../elements/element.js';
import type { Processing } from '../../kernel/processing.js';
import { raiseIncident } from './incidents.js';
import { defer, type DeferredCommand } from '../instances/suspension.js';

/** Raises an incident on the element if its loop has used up its budget. Returns true if the element must stop. */
export function stopIfLooping(context: ElementContext): boolean {
  const { processing, key, value } = context;
  const { state, environment, batch } = processing;
  const budget = usedUpBudgetOf(processing, value);
  if (budget === undefined) return false;
  const { processInstanceKey } = value;
  const rootKey = state.rootOf(processInstanceKey);
  if (budget.stop === undefined) {
    const errorMessage = loopMessage(budget.elementIds, environment.partitionId, batch.nextPosition);
    budget.stop = { errorMessage, stoppedElements: new Map() };
    processing.afterCommit({ kind: 'loop-stopped', rootKey, errorMessage });
  }
  budget.stop.stoppedElements.set(rootKey, key);
  raiseIncident(context, loopFailure(budget.stop.errorMessage));
  return true;
}

/**
 * Defers a command if an endless-loop incident has stopped its call hierarchy, and returns whether it did. The deferred commands
 * of the whole hierarchy are stored under its root instance, so that they are later released in order.
 * @param element the element instance that the command is for
 */
export function deferIfStopped(
  processing: Processing,
  command: DeferredCommand,
  element: ProcessInstanceValue,
): boolean {
  const { state } = processing;
  const budget = usedUpBudgetOf(processing, element);
  if (budget === undefined) return false;
  const rootKey = state.rootOf(element.processInstanceKey);
  if (!hasOpenIncident(processing, budget, rootKey)) return false;
  defer(processing, command, rootKey);
  return true;
}

/**
 * Returns the step budget of the element's loop if that budget is used up, which means that the element must be stopped. The
 * activation of a process itself is never stopped, because the instance's variables and its starting event are already stored by
 * then.
 */
function usedUpBudgetOf({ chain, state }: Processing, element: ProcessInstanceValue): LoopBudget | undefined {
  const budget = chain.loops?.budgetOf(element.processInstanceKey, state);
  return budget?.stops(element) === true && element.bpmnElementType !== 'PROCESS' ? budget : undefined;
}

/**
 * Whether the loop's incident is still open. This reads the state, because the incident may have been resolved or rolled back.
 */
function hasOpenIncident({ state }: Processing, { stop }: LoopBudget, rootKey: Key): boolean {
  const elementKey = stop?.stoppedElements.get(rootKey);
  const incidentKey = elementKey === undefined ? undefined : state.incidentOfElement(elementKey);
  if (incidentKey === undefined) return false;
  const { errorMessage, processInstanceKey } = state.incidents.getOrThrow(incidentKey).value;
  return errorMessage === stop?.errorMessage && state.rootOf(processInstanceKey) === rootKey;
}
