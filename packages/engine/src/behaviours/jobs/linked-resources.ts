/** The header that tells a job worker which resources its task links to (spec 30 §6.4). */
import type { LinkedResource } from '@grevy/bpmn';
import { jsonString, keyToText, type JsonText } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { isFailure, type Failure } from '../../failure.js';
import { resolveBinding } from '../activities/bindings.js';

export const LINKED_RESOURCES_HEADER = 'linkedResources';

export function linkedResourcesHeader(
  context: ElementContext,
  links: readonly LinkedResource[],
): [name: string, value: JsonText] | Failure {
  const resolved = [];
  for (const { resourceId, binding, resourceType, linkName } of links) {
    const key = resolveBinding(context, 'resource', resourceId, binding);
    if (isFailure(key)) return key;
    resolved.push({ resourceKey: keyToText(key), resourceType, linkName });
  }
  return [LINKED_RESOURCES_HEADER, jsonString(JSON.stringify(resolved))];
}
