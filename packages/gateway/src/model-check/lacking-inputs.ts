/** Reports the inputs and properties of an element that its connector does not implement (spec 34 §2.6). */
import type { ExternalNeed } from '@grevy/bpmn';
import { problemsOfSettings } from '@grevy/api/lacking-connector-inputs';
import type { XmlElement } from '@grevy/xml';
import { placeOf } from '../model-warnings/model-place.js';
import type { Finding } from './finding.js';

export function lackingInputFindings({ element, kind, type }: ExternalNeed): readonly Finding[] {
  const problems =
    kind === 'inbound-connector'
      ? problemsOfSettings(type, settingsOf(element, 'property', 'name', 'value'), 'property')
      : problemsOfSettings(type, settingsOf(element, 'input', 'target', 'source'), 'input');
  return problems.map((message) => ({ ...placeOf(element), kind: 'connector-input', type, message }));
}

/**
 * Returns the entries of an element's `zeebe:ioMapping` or `zeebe:properties` as pairs of a name and a value.
 * @param entry the XML name of the entries, such as `input`
 * @param name the attribute that holds an entry's name
 * @param text the attribute that holds an entry's value
 */
function settingsOf(
  element: XmlElement,
  entry: string,
  name: string,
  text: string,
): readonly (readonly [string, string])[] {
  return element.children
    .filter(({ localName }) => localName === 'extensionElements')
    .flatMap(({ children }) => children.flatMap((extension) => extension.children))
    .filter(({ localName }) => localName === entry)
    .map((setting) => [setting.attribute(name) ?? '', setting.attribute(text) ?? '']);
}
