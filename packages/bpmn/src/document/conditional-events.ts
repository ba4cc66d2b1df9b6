/** Reads a `conditionalEventDefinition` (spec 30 §3.1). */
import type { XmlElement } from '@grevy/xml';
import { childOf, extensionOf, textOf } from './bpmn-document.js';

/** Returns the event's condition with its leading `=`, and without surrounding white space. */
export function conditionOf(definition: XmlElement): string {
  const condition = childOf(definition, 'condition');
  return condition === undefined ? '' : textOf(condition);
}

/** Returns the distinct words in the filter's `variableEvents`, whether or not they are valid. */
export function variableEventsOf(definition: XmlElement): readonly string[] {
  const list = extensionOf(definition, 'conditionalFilter')?.attribute('variableEvents') ?? '';
  const words = list.split(',').map((word) => word.trim());
  return [...new Set(words)].filter((word) => word !== '');
}
