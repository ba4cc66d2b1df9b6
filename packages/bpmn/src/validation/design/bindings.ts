/** Validates version tags, binding types and linked resources (spec 30 §6.1, §6.4). */
import type { XmlElement } from '@grevy/xml';
import { extensionsOf } from '../../document/bpmn-document.js';
import { BINDING_TYPES } from '../../model/binding.js';
import type { Rule } from '../rule.js';

export const versionTagRule: Rule = function* (process) {
  if (extensionsOf(process, 'versionTag').length > 1) {
    yield "Must have at most one 'zeebe:versionTag' extension element";
  }
};

export const bindingRule: Rule = function* (reference) {
  yield* bindingViolations(reference);
  if (reference.attribute('bindingType') !== 'versionTag' && isFilled(reference, 'versionTag')) {
    yield "Attribute 'versionTag' may only be used if 'bindingType' is 'versionTag'";
  }
};

/**
 * Validates a `zeebe:linkedResource` element. `bindingType` may be absent, because Camunda Modeler does not save its default,
 * `latest`.
 */
export const linkedResourceRule: Rule = function* (link) {
  for (const name of ['resourceId', 'resourceType']) {
    if (!isFilled(link, name)) yield `Attribute '${name}' must be present and not empty`;
  }
  yield* bindingViolations(link);
};

function* bindingViolations(reference: XmlElement): Generator<string> {
  const type = reference.attribute('bindingType') ?? '';
  if (type !== '' && !BINDING_TYPES.some((known) => known === type)) {
    yield `Attribute 'bindingType' must be one of: ${BINDING_TYPES.join(', ')}`;
  }
  if (type === 'versionTag' && !isFilled(reference, 'versionTag')) {
    yield "Attribute 'versionTag' must be present and not empty if 'bindingType' is 'versionTag'";
  }
}

export function isFilled(element: XmlElement, attribute: string): boolean {
  return (element.attribute(attribute) ?? '').trim() !== '';
}
