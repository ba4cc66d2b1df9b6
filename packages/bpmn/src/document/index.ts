/** @grevy/bpmn/document: reads a file as XML elements, without validating it or compiling its expressions. */
export { EMBEDDED_FORM_PREFIX, embeddedFormsOf, startFormIdOf } from '../build/process-forms.js';
export {
  BpmnDocument,
  childOf,
  childrenOf,
  eventDefinitionsOf,
  extensionOf,
  isBpmn,
  localPart,
} from './bpmn-document.js';
export { CATCH_EVENTS, SUB_PROCESSES, THROW_EVENTS } from './element-kinds.js';
export { BPMN_NAMESPACE } from './namespaces.js';
