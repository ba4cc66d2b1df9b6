/**
 * Finds Camunda 7 attributes and elements that define behaviour. Declaring the Camunda 7 namespace is not enough, because Camunda
 * 8 modelers also do that, for `camunda:diagramRelationId`.
 */
import { descendantsOf, type XmlAttribute, type XmlDocument, type XmlElement } from '@grevy/xml';

const NAMESPACES = ['http://camunda.org/schema/1.0/bpmn', 'http://camunda.org/schema/1.0/dmn'];

/** Attributes and elements that only describe a model. */
const DESCRIPTIVE = new Set([
  'diagramRelationId',
  'modelerTemplate',
  'modelerTemplateVersion',
  'modelerTemplateIcon',
  'versionTag',
  'properties',
]);

/** The default values of Camunda 7 attributes. An attribute with its default value is not reported. */
const DEFAULT_VALUES = new Map([
  ['async', 'false'],
  ['asyncBefore', 'false'],
  ['asyncAfter', 'false'],
  ['exclusive', 'true'],
  ['isStartableInTasklist', 'true'],
]);

export interface Camunda7Use {
  readonly element: XmlElement;
  /** The name of the Camunda 7 attribute or element, as written in the file. */
  readonly name: string;
}

export function* camunda7Uses({ root }: XmlDocument): Generator<Camunda7Use> {
  for (const element of descendantsOf(root)) {
    if (element.namespace !== root.namespace) continue;
    for (const { name } of element.attributes.filter(attributeHasBehaviour)) yield { element, name };
    for (const child of element.children.filter(elementHasBehaviour))
      yield { element: child, name: child.name };
  }
}

function attributeHasBehaviour({ namespace, localName, value }: XmlAttribute): boolean {
  const isDefault = value === '' || value === DEFAULT_VALUES.get(localName);
  return NAMESPACES.includes(namespace) && !DESCRIPTIVE.has(localName) && !isDefault;
}

function elementHasBehaviour(element: XmlElement): boolean {
  if (!NAMESPACES.includes(element.namespace) || DESCRIPTIVE.has(element.localName)) return false;
  return element.children.length > 0 || element.attributes.length > 0 || element.text().trim() !== '';
}
