/** @grevy/bpmn/document: reads a file as XML elements, without validating it or compiling its expressions. */
export { EMBEDDED_FORM_PREFIX, embeddedFormsOf, startFormIdOf } from '../build/process-forms.js';
export {
  booleanOf,
  BpmnDocument,
  childOf,
  childrenOf,
  eventDefinitionsOf,
  extensionOf,
  isBpmn,
  localPart,
} from './bpmn-document.js';
export { deadlockedJoins, type GraphNode, spreadTokens } from './deadlocked-joins.js';
export { CATCH_EVENTS, SUB_PROCESSES, THROW_EVENTS } from './element-kinds.js';
export { type FlowGraphNode, flowGraphOf, processIn } from './flow-graph.js';
export { BPMN_NAMESPACE } from './namespaces.js';
