/** Finds the steps that have no outdated result, because they have yet to compute it (spec 13 §9.7). */
import type { FlowNode } from '@grevy/bpmn';
import { type Key, memoize } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { contextOfInstance, isFlowNode } from '../../elements/transitions.js';

function successorsOf(node: FlowNode): readonly FlowNode[] {
  const isLink = node.elementType === 'INTERMEDIATE_THROW_EVENT' && node.event.type === 'LINK';
  const boundaryEvents = 'boundaryEvents' in node ? node.boundaryEvents : [];
  return isLink ? [node.event.target] : [...node.outgoing.map(({ target }) => target), ...boundaryEvents];
}

/** Returns the elements that can only be reached through this one, and whether a cycle leads back to it. */
const stepsBehind = memoize((first: FlowNode) => {
  const reachable = new Set(successorsOf(first));
  for (const node of reachable) for (const next of successorsOf(node)) reachable.add(next);
  const behind = new Set<FlowNode>();
  const isBehind = ({ source }: FlowNode['incoming'][number]) => source === first || behind.has(source);
  for (const node of reachable)
    if (node.incoming.length > 0 && node.incoming.every(isBehind)) behind.add(node);
  return { behind, isOnCycle: reachable.has(first) };
});

/**
 * Returns the running steps inside a scope, and those behind them. A step on a cycle does not count, because it may have
 * finished before.
 * @param isUntouched whether the finished iterations of a multi-instance body have read nothing that the request changes
 */
export function unfinishedStepsIn(
  scope: ElementContext,
  isUntouched: (bodyKey: Key, innerActivity: FlowNode) => boolean,
): readonly FlowNode[] {
  return [...scope.processing.state.childrenOf(scope.key)].flatMap((instance) => {
    const child = contextOfInstance(scope, instance);
    if (!isFlowNode(child)) return [];
    const { element, key } = child;
    const { behind, isOnCycle } = stepsBehind(element);
    if (isOnCycle) return [];
    // A completing step may already have applied its output mappings.
    if (instance.state === 'ELEMENT_COMPLETING') return [...behind];
    if (element.elementType !== 'MULTI_INSTANCE_BODY')
      return [element, ...behind, ...unfinishedStepsIn(child, isUntouched)];
    return [element, ...behind, ...(isUntouched(key, element.innerActivity) ? [element.innerActivity] : [])];
  });
}
