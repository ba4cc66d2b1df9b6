/**
 * Finds loops through FEEL script tasks, throw events and links that have no wait state. Camunda 8.9 rejects them. Grevy only
 * warns, because such a loop works if it counts up to a limit (spec 30 §14).
 */
import type { XmlElement } from '@grevy/xml';
import { childOf, childrenOf, extensionOf, idOf } from '../document/bpmn-document.js';

const NEVER_WAITING = ['task', 'manualTask', 'exclusiveGateway', 'inclusiveGateway', 'parallelGateway'];

export interface LoopWithoutWaiting {
  /** The element at which the loop begins and ends. */
  readonly element: XmlElement;
  readonly text: string;
}

/** Returns the first loop without a wait state among the children of a process or sub-process. */
export function loopWithoutWaiting(scope: XmlElement): LoopWithoutWaiting | undefined {
  const successors = successorsIn(scope);
  const cleared = new Set<XmlElement>();
  for (const start of successors.keys()) {
    // The depth-first search uses no recursion, because a long chain of elements could overflow the stack.
    const path = [start];
    const onPath = new Set(path);
    for (let node = path.at(-1); node !== undefined; node = path.at(-1)) {
      const next = successors.get(node)?.pop();
      if (next === undefined) {
        cleared.add(node);
        onPath.delete(node);
        path.pop();
      } else if (onPath.has(next)) {
        const ids = [...path.slice(path.indexOf(next)), next].map(idOf).join(' > ');
        return {
          element: next,
          text: `nothing waits in this loop, so it runs forever unless a condition ends it: ${ids}`,
        };
      } else if (!cleared.has(next)) {
        onPath.add(next);
        path.push(next);
      }
    }
  }
  return undefined;
}

/** Returns the successors of each flow node in a scope. Only nodes that do not wait are included. */
function successorsIn(scope: XmlElement): ReadonlyMap<XmlElement, XmlElement[]> {
  const nodes = scope.children.filter(passesThrough);
  const byId = new Map(nodes.map((node) => [idOf(node), node]));
  const successors = new Map<XmlElement, XmlElement[]>(nodes.map((node) => [node, []]));
  const connect = (source: XmlElement | undefined, target: XmlElement | undefined): void => {
    if (source !== undefined && target !== undefined) successors.get(source)?.push(target);
  };
  for (const flow of childrenOf(scope, 'sequenceFlow')) {
    connect(byId.get(flow.attribute('sourceRef')), byId.get(flow.attribute('targetRef')));
  }
  const linkTargets = new Map(
    childrenOf(scope, 'intermediateCatchEvent').map((event) => [linkNameOf(event), event]),
  );
  for (const event of childrenOf(scope, 'intermediateThrowEvent')) {
    const name = linkNameOf(event);
    if (name !== undefined) connect(event, linkTargets.get(name));
  }
  return successors;
}

function passesThrough(node: XmlElement): boolean {
  switch (node.localName) {
    case 'scriptTask':
    case 'intermediateThrowEvent':
      return extensionOf(node, 'taskDefinition') === undefined && !hasListeners(node);
    case 'intermediateCatchEvent':
      return linkNameOf(node) !== undefined;
    default:
      return NEVER_WAITING.includes(node.localName) && !hasListeners(node);
  }
}

function hasListeners(node: XmlElement): boolean {
  return (extensionOf(node, 'executionListeners')?.children.length ?? 0) > 0;
}

function linkNameOf(event: XmlElement): string | undefined {
  return childOf(event, 'linkEventDefinition')?.attribute('name');
}
