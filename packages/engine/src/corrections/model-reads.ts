/** Finds out from the models which variables the steps inside a scope may read (spec 13 §9.7). */
import { type FlowNode, mappedTargetsOf, type ProcessElement } from '@grevy/bpmn';
import { memoize } from '@grevy/protocol';
import type { ElementContext } from '../elements/element.js';
import { boundVersion } from '../state/bound-versions.js';
import { innerInstancesOf } from './failed-step.js';
import { type Link, linksOfExpression, linksOfTarget } from './links.js';
import { expressionsOf, jobOf } from './report/evaluated-expressions.js';

/** Returns what the mappings and the other expressions of an element read. */
export const linksOfNode = memoize((node: FlowNode): readonly Link[] => [
  ...mappedTargetsIn(node).flatMap(linksOfTarget),
  ...expressionsOf(node).flatMap(linksOfExpression),
]);

export function expressionTextsOf(node: FlowNode): readonly string[] {
  return [
    ...mappedTargetsIn(node).map(({ source }) => source),
    ...expressionsOf(node).flatMap(({ kind, text }) => (kind === 'feel' ? text : [])),
  ];
}

function mappedTargetsIn({ inputMappings, outputMappings }: FlowNode) {
  return [inputMappings, outputMappings].flatMap(mappedTargetsOf);
}

/** Returns the elements inside a scope, without those of called processes. */
export function nodesInside({ processing, value, element }: ElementContext): readonly FlowNode[] {
  return processing.state
    .modelOf(value)
    .elements.filter((each): each is FlowNode => 'incoming' in each && isInside(each, element));
}

/** Returns the elements inside a scope, and those of the processes that it has called or that its model will call. */
export function nodesBelow(scope: ElementContext): readonly FlowNode[] {
  const { state } = scope.processing;
  const nodes = new Set(nodesInside(scope));
  const addProcess = memoize((model: ReturnType<typeof state.processModel>) => {
    for (const each of model.elements) if ('incoming' in each) nodes.add(each);
    return model;
  });
  const running = [...innerInstancesOf(state, scope.key)];
  for (const { key, value } of running) {
    if (value.bpmnElementType === 'PROCESS') addProcess(state.modelOf(value));
    for (const inner of innerInstancesOf(state, key)) running.push(inner);
  }
  for (const node of nodes) {
    if (node.elementType !== 'CALL_ACTIVITY' || node.processId.kind !== 'static') continue;
    const key = boundVersion(state, scope.value, 'process', node.processId.text, node.binding);
    if (key !== undefined) addProcess(state.processModel(key));
  }
  return [...nodes];
}

/**
 * Whether a called process may use its copy of a variable. A step without input mappings that hands its variables to a worker, a
 * person, a decision or another process may read any of them.
 */
export function mayRead(process: ElementContext, name: string): boolean {
  return nodesInside(process).some(
    (node) =>
      (handsOutVariables(node) && node.inputMappings === undefined) ||
      (node.elementType === 'CALL_ACTIVITY' && node.propagateAllParentVariables) ||
      namesVariable(linksOfNode(node), name),
  );
}

/** Whether a call activity takes a variable from its process when that ends. */
export function mayReturn({ element }: ElementContext, name: string): boolean {
  if (element.elementType !== 'CALL_ACTIVITY') return false;
  return element.outputMappings === undefined
    ? element.propagateAllChildVariables
    : namesVariable(mappedTargetsOf(element.outputMappings).flatMap(linksOfTarget), name);
}

function handsOutVariables(node: FlowNode): boolean {
  const { start, end } = node.listeners;
  return (
    jobOf(node) !== undefined || 'task' in node || 'calledDecision' in node || start.length + end.length > 0
  );
}

function namesVariable(links: readonly Link[], name: string): boolean {
  return links.some(({ source }) => source[0] === name);
}

export function containersOf({ flowScope }: FlowNode): readonly FlowNode[] {
  return flowScope.elementType === 'PROCESS' ? [] : [flowScope, ...containersOf(flowScope)];
}

function isInside(node: FlowNode, container: ProcessElement): boolean {
  return container.elementType === 'PROCESS' || containersOf(node).some((each) => each === container);
}
