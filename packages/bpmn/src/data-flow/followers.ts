/** Finds where a token can go from an element, judging only by the structure of the diagram. */
import type { FlowNode, SequenceFlow } from '../model/elements.js';

/** Returns everything that a token can reach from these elements, over the flows that may be taken. */
export function followers(
  from: readonly FlowNode[],
  mayBeTaken: (flow: SequenceFlow) => boolean = () => true,
  alsoStartedBy: (node: FlowNode) => readonly FlowNode[] = () => [],
): ReadonlySet<FlowNode> {
  const found = new Set<FlowNode>();
  const waiting = [...from];
  for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
    const targets = node.outgoing.filter(mayBeTaken).map(({ target }) => target);
    for (const next of [...targets, ...startedBy(node), ...alsoStartedBy(node)]) {
      if (found.has(next)) continue;
      found.add(next);
      waiting.push(next);
    }
  }
  return found;
}

function startedBy(node: FlowNode): readonly FlowNode[] {
  const events = 'boundaryEvents' in node ? node.boundaryEvents : [];
  const inside =
    'startEvents' in node ? node.startEvents : 'innerActivity' in node ? [node.innerActivity] : [];
  const link =
    node.elementType === 'INTERMEDIATE_THROW_EVENT' && node.event.type === 'LINK' && 'target' in node.event
      ? [node.event.target]
      : [];
  return [...events, ...inside, ...link];
}
