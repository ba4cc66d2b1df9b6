/** Reads `zeebe:versionTag`, `zeebe:linkedResources` and the attribute `bindingType` (spec 30 §6). */
import type { XmlElement } from '@grevy/xml';
import { extensionOf, isZeebe } from '../document/bpmn-document.js';
import { featureOf8_9, featureOf8_10, type Semantics } from '../document/semantics.js';
import { isFeel } from '../expression/expression-compiler.js';
import type { Binding, DecisionBinding } from '../model/binding.js';
import type { LinkedResource } from '../model/job-definition.js';
import type { ModelExpressions } from './model-expressions.js';

const VERSION_TAGS = featureOf8_9('version tags');
const BINDINGS = featureOf8_9('bindings');
const TAG_EXPRESSIONS = featureOf8_10('expressions as version tags');
const LINKED_RESOURCES = featureOf8_9('linked resources');

const LATEST: Binding = { type: 'latest' };

/** Returns the process's version tag, or an empty string if it has none. */
export function versionTagOf(process: XmlElement, semantics: Semantics): string {
  const versionTag = extensionOf(process, 'versionTag')?.attribute('value') ?? '';
  return versionTag !== '' && semantics.enables(VERSION_TAGS) ? versionTag : '';
}

/**
 * Reads the binding type of a reference to a process, a decision or a form. The default is `latest`.
 * @param reference the extension element that names the target
 */
export function bindingOf(reference: XmlElement | undefined, semantics: Semantics): Binding {
  const type = reference?.attribute('bindingType');
  if ((type !== 'deployment' && type !== 'versionTag') || !semantics.enables(BINDINGS)) return LATEST;
  return type === 'deployment' ? { type } : { type, versionTag: reference?.attribute('versionTag') ?? '' };
}

export function decisionBindingOf(
  calledDecision: XmlElement | undefined,
  semantics: Semantics,
  expressions: ModelExpressions,
): DecisionBinding {
  const binding = bindingOf(calledDecision, semantics);
  return binding.type === 'versionTag' && isFeel(binding.versionTag) && semantics.enables(TAG_EXPRESSIONS)
    ? { type: 'evaluatedVersionTag', versionTag: expressions.feel(binding.versionTag) }
    : binding;
}

export function linkedResourcesOf(task: XmlElement, semantics: Semantics): readonly LinkedResource[] {
  const links =
    extensionOf(task, 'linkedResources')?.children.filter((child) => isZeebe(child, 'linkedResource')) ?? [];
  if (links.length === 0 || !semantics.enables(LINKED_RESOURCES)) return [];
  return links.map((link) => ({
    resourceId: link.attribute('resourceId') ?? '',
    resourceType: link.attribute('resourceType') ?? '',
    linkName: link.attribute('linkName') ?? '',
    binding: bindingOf(link, semantics),
  }));
}
