/** The paths that tokens can take through a process. No path leaves its flow scope, so one graph serves all scopes. */
import { parseXml, type XmlElement } from '@grevy/xml';
import { booleanOf, childOf, childrenOf, localPart } from './bpmn-document.js';
import type { GraphNode } from './deadlocked-joins.js';
import { SUB_PROCESSES, THROW_EVENTS } from './element-kinds.js';

export interface FlowGraphNode extends GraphNode {
  readonly next: FlowGraphNode[];
  readonly previous: FlowGraphNode[];
  /** The name of the XML element, such as `sequenceFlow`. */
  readonly type: string;
  /** The ID of the process or sub-process that contains the node. */
  readonly scopeId: string;
}

export function processIn(file: Uint8Array, processId: string): XmlElement | undefined {
  const parsed = parseXml(file);
  if (!parsed.ok) return undefined;
  return childrenOf(parsed.document.root, 'process').find((each) => each.attribute('id') === processId);
}

/** Builds the flow graph of a process in a BPMN file, and returns its nodes by element ID. */
export function flowGraphOf(file: Uint8Array, processId: string): ReadonlyMap<string, FlowGraphNode> {
  const nodes = new Map<string, FlowGraphNode>();
  const process = processIn(file, processId);
  if (process !== undefined) addScope(nodes, process);
  return nodes;
}

function addScope(nodes: Map<string, FlowGraphNode>, scope: XmlElement): void {
  const { children } = scope;
  for (const element of children) {
    const [id, type] = [idIn(element), element.localName];
    const gateway = type === 'parallelGateway' || type === 'inclusiveGateway' ? type : undefined;
    const traits = { mayEndScope: mayEndScope(element), awaitsOutsideEvent: awaitsOutsideEvent(element) };
    if (id !== '')
      nodes.set(id, { id, type, scopeId: idIn(scope), next: [], previous: [], gateway, ...traits });
    if (SUB_PROCESSES.has(type)) addScope(nodes, element);
  }
  const connect = (sourceId: string, targetId: string): void => {
    const [source, target] = [nodes.get(sourceId), nodes.get(targetId)];
    if (source === undefined || target === undefined) return;
    source.next.push(target);
    target.previous.push(source);
  };
  const catchEvents = Map.groupBy(
    children.filter(({ localName }) => localName === 'intermediateCatchEvent'),
    linkOf,
  );
  for (const element of children) {
    const id = idIn(element);
    if (element.localName === 'sequenceFlow') {
      connect(idIn(element, 'sourceRef'), id);
      connect(id, idIn(element, 'targetRef'));
    } else if (element.localName === 'boundaryEvent') {
      connect(idIn(element, 'attachedToRef'), id);
    } else if (element.localName === 'intermediateThrowEvent' && linkOf(element) !== undefined) {
      for (const target of catchEvents.get(linkOf(element)) ?? []) connect(id, idIn(target));
    }
  }
}

function mayEndScope(element: XmlElement): boolean {
  const start = childOf(element, 'startEvent');
  const interrupts =
    start !== undefined &&
    booleanOf(element, 'triggeredByEvent', false) &&
    booleanOf(start, 'isInterrupting', true);
  return interrupts || childOf(element, 'terminateEventDefinition') !== undefined || throwsOutwards(element);
}

function awaitsOutsideEvent(element: XmlElement): boolean {
  if (element.localName !== 'intermediateCatchEvent') return element.localName === 'receiveTask';
  return hasDefinition(element, ['message', 'signal', 'conditional']);
}

/**
 * Whether the element throws an error, an escalation or a signal. An interrupting event of an enclosing scope may catch that, and
 * so end a deadlock at a join.
 */
function throwsOutwards(element: XmlElement): boolean {
  if (SUB_PROCESSES.has(element.localName)) return element.children.some(throwsOutwards);
  return THROW_EVENTS.has(element.localName) && hasDefinition(element, ['error', 'escalation', 'signal']);
}

function hasDefinition(event: XmlElement, kinds: readonly string[]): boolean {
  return kinds.some((kind) => childOf(event, `${kind}EventDefinition`) !== undefined);
}

function linkOf(event: XmlElement): string | undefined {
  return childOf(event, 'linkEventDefinition')?.attribute('name');
}

function idIn(element: XmlElement, attribute = 'id'): string {
  return localPart(element.attribute(attribute) ?? '');
}
