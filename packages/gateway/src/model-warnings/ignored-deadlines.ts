/** Finds deadline properties that have no effect. They cause only a warning, because Camunda deploys any extension property. */
import { type IgnoredPart, ZEEBE_NAMESPACE } from '@grevy/bpmn';
import { DEADLINE_PROPERTY, deadlineMsOf } from '@grevy/protocol/process-deadline';
import { descendantsOf, type XmlDocument, type XmlElement } from '@grevy/xml';

export function* ignoredDeadlines({ root }: XmlDocument): Generator<IgnoredPart> {
  const owners = new Set<XmlElement | undefined>();
  for (const element of descendantsOf(root)) {
    if (element.localName !== 'property' || element.attribute('name') !== DEADLINE_PROPERTY) continue;
    const owner = element.namespace === ZEEBE_NAMESPACE ? element.parent?.parent?.parent : undefined;
    const reason = whyIgnored(element.attribute('value') ?? '', owner, owners.has(owner));
    owners.add(owner);
    if (reason !== undefined) yield { element, text: `${DEADLINE_PROPERTY} has no effect here: ${reason}` };
  }
}

function whyIgnored(value: string, owner: XmlElement | undefined, isRepeated: boolean): string | undefined {
  if (owner?.localName !== 'process') return 'it must be a zeebe:property of the process';
  if (isRepeated) return 'only the first deadline of a process counts';
  if (deadlineMsOf(value) !== undefined) return undefined;
  return `expected a duration without months or years, such as PT4H, P3D or P2W, but found '${value}'`;
}
