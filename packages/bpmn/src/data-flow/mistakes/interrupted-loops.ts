/**
 * Finds the multi-instance activities whose compensation handler would not undo their finished items. Only a completed activity is
 * compensated, and a loop that is interrupted halfway never completes (spec 30 §1.2).
 */
import type { FlowNode, ProcessElement } from '../../model/elements.js';
import { compensatedBy } from '../compensation-scopes.js';
import type { DataFlow } from '../data-flow.js';
import { withFlowScopes } from '../reachability.js';
import type { Mistake } from './mistake.js';

export function* interruptedLoops(flow: DataFlow): Generator<Mistake> {
  for (const { element, process, file, xml } of flow.models.elements) {
    const loop = process.elementsById.get(element.id);
    if (loop?.elementType !== 'MULTI_INSTANCE_BODY' || loop.compensations.length === 0) continue;
    const around = withFlowScopes(loop);
    const controlFlow = flow.controlFlowOf(process);
    const throwers = [...process.elementsById.values()].filter(
      (node) => 'event' in node && 'activityId' in node.event && compensatedBy(node, around) !== undefined,
    );
    const interruption = around
      .flatMap(interruptionsOf)
      .find((event) =>
        throwers.some((thrower) =>
          controlFlow.leadsTo(controlFlow.at(event, 'entry'), controlFlow.at(thrower, 'active')),
        ),
      );
    if (interruption === undefined) continue;
    const message =
      `If '${interruption.id}' interrupts this loop, the items that have finished are not compensated, because the handler runs only for a loop that has completed. ` +
      "Attach the handler to a task just before the loop, let it run over the loop's input collection, and let its worker ignore the items that were not done.";
    yield { kind: 'interrupted-loop', place: { file, xml }, message, isCertain: true };
  }
}

function interruptionsOf(scope: ProcessElement): readonly FlowNode[] {
  return [
    ...('boundaryEvents' in scope ? scope.boundaryEvents.filter(({ interrupting }) => interrupting) : []),
    ...('eventSubProcesses' in scope
      ? scope.eventSubProcesses.filter(({ startEvent }) => startEvent.interrupting)
      : []),
  ];
}
