/**
 * Finds the elements of a process that a token only passes through, and links them to paths (ADR 178). Nothing can see an
 * instance of such an element, so elements/compiled-path.ts writes its records without keeping any state for it.
 */
import type { ExecutableProcess, FlowNode, SequenceFlow } from '@grevy/bpmn';

export interface PathStep {
  readonly element: FlowNode;
  /** Whether a COMPLETE_ELEMENT command stands between its activation and its completion. */
  readonly completesByCommand: boolean;
  /** The outgoing flows on which the path continues. */
  readonly next: ReadonlyMap<SequenceFlow, PathStep>;
}

/** By element id. A token may enter a path at any step. */
export type CompiledPaths = ReadonlyMap<string, PathStep>;

export function compilePaths(process: ExecutableProcess): CompiledPaths {
  const steps = new Map<string, PathStep & { readonly next: Map<SequenceFlow, PathStep> }>();
  // An inclusive join looks at where every token is, after each of its moves.
  if (process.hasInclusiveJoin) return steps;
  for (const element of process.elementsById.values()) {
    if (element.elementType === 'SEQUENCE_FLOW' || !isPlain(element)) continue;
    const completion = completionOf(element);
    if (completion === undefined) continue;
    steps.set(element.id, { element, completesByCommand: completion === 'byCommand', next: new Map() });
  }
  for (const { element, next } of steps.values()) {
    for (const flow of element.outgoing) {
      const target = steps.get(flow.target.id);
      // The scope counts the tokens in front of a parallel gateway, so a path can only begin there.
      if (target !== undefined && flow.target.elementType !== 'PARALLEL_GATEWAY') next.set(flow, target);
    }
  }
  return steps;
}

/** Whether the life cycle has nothing to do for the element but to write its records. */
function isPlain({ inputMappings, outputMappings, listeners, flowScope }: FlowNode): boolean {
  return (
    inputMappings === undefined &&
    outputMappings === undefined &&
    listeners.start.length + listeners.end.length === 0 &&
    ['PROCESS', 'SUB_PROCESS', 'EVENT_SUB_PROCESS'].includes(flowScope.elementType)
  );
}

/** Undefined for an element that waits or has an effect of its own. */
function completionOf(element: FlowNode): 'atOnce' | 'byCommand' | undefined {
  switch (element.elementType) {
    case 'EXCLUSIVE_GATEWAY':
    case 'PARALLEL_GATEWAY':
      return 'atOnce';
    case 'END_EVENT':
      return element.event.type === 'NONE' ? 'atOnce' : undefined;
    case 'INTERMEDIATE_THROW_EVENT':
      return element.event.type === 'NONE' ? 'byCommand' : undefined;
    case 'START_EVENT': {
      const { flowScope, event } = element;
      const opensSubscriptions = 'catchEvents' in flowScope && flowScope.catchEvents.length > 0;
      return event.type === 'NONE' && !opensSubscriptions ? 'byCommand' : undefined;
    }
    case 'TASK':
    case 'MANUAL_TASK':
      return element.boundaryEvents.length + element.compensations.length === 0 ? 'byCommand' : undefined;
    default:
      return undefined;
  }
}
