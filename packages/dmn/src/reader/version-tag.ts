/** The version tag of a decision (spec 30 §6.1). */
import type { XmlElement } from '@grevy/xml';
import { child } from './element-access.js';

const ZEEBE_NAMESPACE = 'http://camunda.org/schema/zeebe/1.0';

/** Returns the decision's version tag, or '' if it has no tag. */
export function readVersionTag(decision: XmlElement): string {
  const tag = child(decision, 'extensionElements')?.children.find(
    ({ namespace, localName }) => namespace === ZEEBE_NAMESPACE && localName === 'versionTag',
  );
  return tag?.attribute('value') ?? '';
}
