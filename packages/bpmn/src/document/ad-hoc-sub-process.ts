/** Reads the settings and children of an ad-hoc sub-process for validation, warnings and the builder (spec 30 §4.1). */
import type { XmlElement } from '@grevy/xml';
import {
  booleanOf,
  childOf,
  childrenOf,
  extensionOf,
  isBpmn,
  isEventSubProcess,
  textOf,
  type BpmnDocument,
} from './bpmn-document.js';
import { compensationHandlerOf, isCompensationEvent } from './compensation.js';
import { FLOW_NODES } from './element-kinds.js';

/**
 * Reads the settings of an ad-hoc sub-process. Empty attributes and conditions count as absent, because modelers leave them
 * behind.
 */
export function adHocSettingsOf(subProcess: XmlElement) {
  const extension = extensionOf(subProcess, 'adHoc');
  const condition = childOf(subProcess, 'completionCondition');
  return {
    hasWorker: extensionOf(subProcess, 'taskDefinition') !== undefined,
    activeElementsCollection: extension?.attribute('activeElementsCollection') || undefined,
    outputCollection: extension?.attribute('outputCollection') || undefined,
    outputElement: extension?.attribute('outputElement') || undefined,
    completionCondition: (condition && textOf(condition)) || undefined,
    cancelRemainingInstances: booleanOf(subProcess, 'cancelRemainingInstances', true),
  };
}

/** Returns the children of an ad-hoc sub-process that can be activated, in document order. */
export function activatableChildrenOf(subProcess: XmlElement, document: BpmnDocument): readonly XmlElement[] {
  const handlers = new Set(
    childrenOf(subProcess, 'boundaryEvent')
      .filter(isCompensationEvent)
      .map((event) => compensationHandlerOf(event, document)),
  );
  return subProcess.children.filter(
    (child) =>
      FLOW_NODES.has(child.localName) &&
      document.lastFlowTo(child) === undefined &&
      !isBpmn(child, 'boundaryEvent') &&
      !isEventSubProcess(child) &&
      !handlers.has(child) &&
      !booleanOf(child, 'isForCompensation', false),
  );
}
