/** Stops the tokens of a loop that has used up its budget: one incident in each hierarchy, behind which the other tokens wait (ADR 266). */
import type { Key, ProcessInstanceValue } from '@grevy/protocol';
import type { LoopBudget } from '../../chains/loop-budget.js';
import { loopFailure, loopMessage } from '../../chains/loop-incident.js';
import type { ElementContext } from '../../elements/element.js';
import type { Processing } from '../../kernel/processing.js';
import { raiseIncident } from './incidents.js';
import { defer, type DeferredCommand } from '../instances/suspension.js';

/** Returns whether the element has got the incident, and is not to go on. */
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
 * Returns whether the command waits for the incident of its hierarchy. The root instance keeps all such commands, so that they are
 * released in their order.
 * @param element the element that the command would move
 */
export function deferIfStopped(
  processing: Processing,
  command: DeferredCommand,
  element: ProcessInstanceValue,
): boolean {
  const { state } = processing;
  const budget = usedUpBudgetOf(processing, element);
  // A broker of 1.0 would not release the command.
  if (budget === undefined || !state.featureLevel.has('GREVY_1_1')) return false;
  const rootKey = state.rootOf(element.processInstanceKey);
  if (!hasOpenIncident(processing, budget, rootKey)) return false;
  defer(processing, command, rootKey);
  return true;
}

/** A process always begins, because its variables and its trigger are stored already. */
function usedUpBudgetOf({ chain, state }: Processing, element: ProcessInstanceValue): LoopBudget | undefined {
  const budget = chain.loops?.budgetOf(element.processInstanceKey, state);
  return budget?.stops(element) === true && element.bpmnElementType !== 'PROCESS' ? budget : undefined;
}

/** The state decides, because the incident may have been resolved, or rolled back with its batch. */
function hasOpenIncident({ state }: Processing, { stop }: LoopBudget, rootKey: Key): boolean {
  const elementKey = stop?.stoppedElements.get(rootKey);
  const incidentKey = elementKey === undefined ? undefined : state.incidentOfElement(elementKey);
  if (incidentKey === undefined) return false;
  const { errorMessage, processInstanceKey } = state.incidents.getOrThrow(incidentKey).value;
  return errorMessage === stop?.errorMessage && state.rootOf(processInstanceKey) === rootKey;
}
