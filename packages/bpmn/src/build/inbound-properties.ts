/**
 * Collects the `zeebe:properties` of a process's inbound connector elements. The connector runtime needs them to address its
 * messages to those elements (ADR 160).
 */
import { descendantsOf, type XmlElement } from '@grevy/xml';
import { extensionOf, idOf } from '../document/bpmn-document.js';
import type { ExecutableProcess } from '../model/elements.js';

export function inboundPropertiesOf(process: XmlElement): ExecutableProcess['inboundProperties'] {
  const byId = new Map<string, Readonly<Record<string, string>>>();
  for (const element of descendantsOf(process)) {
    const id = idOf(element);
    const properties = extensionOf(element, 'properties')?.children ?? [];
    const entries = properties.map(
      (each) => [each.attribute('name') ?? '', each.attribute('value') ?? ''] as const,
    );
    if (id !== undefined && entries.some(([name]) => name === 'inbound.type'))
      byId.set(id, Object.fromEntries(entries));
  }
  return byId;
}
