/**
 * The parts of a deployed BPMN file that connectors read. They are trusted, because a person has deployed them, whereas anybody
 * can set variables.
 */
import { descendantsOf, parseXml, type XmlElement } from '@grevy/xml';

const BPMN_NAMESPACE = 'http://www.omg.org/spec/BPMN/20100524/MODEL';
const ZEEBE_NAMESPACE = 'http://camunda.org/schema/zeebe/1.0';

export interface InputMapping {
  /** The mapping's source, which is FEEL if it begins with `=`. It is empty if the mapping has no source. */
  readonly source: string;
  readonly target: string;
}

export interface DeployedElement {
  readonly id: string;
  readonly inputs: readonly InputMapping[];
  /** The element's `zeebe:properties`, by name. */
  readonly properties: Readonly<Record<string, string>>;
  readonly xml: XmlElement;
  readonly model: DeployedModel;
}

export class DeployedModel {
  /** The root element `bpmn:definitions`, which may contain several processes. */
  readonly root: XmlElement;
  /** The file in UTF-8. */
  readonly bytes: Uint8Array;
  readonly #byId = new Map<string, XmlElement>();
  readonly #elements = new Map<string, DeployedElement>();

  /**
   * Parses the XML of a deployed file.
   * @throws Error if the text is not valid XML
   */
  constructor(xml: string) {
    // The gateway has decoded the file, so the encoding that it declares no longer applies.
    this.bytes = Buffer.from(xml.replace(/^\uFEFF?<\?xml[^>]*\?>/, ''));
    const parsed = parseXml(this.bytes);
    if (!parsed.ok) throw new Error(`The model is not valid XML: ${parsed.fatal.message}`);
    this.root = parsed.document.root;
    for (const element of descendantsOf(this.root)) {
      const id = element.attribute('id');
      if (id !== undefined && element.namespace === BPMN_NAMESPACE) this.#byId.set(id, element);
    }
  }

  /** Returns the BPMN element with this id, which may also be a process or a message. */
  element(id: string): DeployedElement | undefined {
    const xml = this.#byId.get(id);
    if (xml === undefined) return undefined;
    return this.#elements.getOrInsertComputed(id, () => ({
      id,
      xml,
      model: this,
      inputs: mappingsOf(xml, 'input'),
      properties: propertiesOf(xml),
    }));
  }
}

/** The extension `zeebe:<name>` of a BPMN element. */
export function extensionOf(element: XmlElement, name: string): XmlElement | undefined {
  return element.children
    .find((child) => child.localName === 'extensionElements')
    ?.children.find((child) => child.namespace === ZEEBE_NAMESPACE && child.localName === name);
}

export function mappingsOf(element: XmlElement, direction: 'input' | 'output'): readonly InputMapping[] {
  return (extensionOf(element, 'ioMapping')?.children ?? [])
    .filter((mapping) => mapping.localName === direction)
    .map((mapping) => ({
      source: mapping.attribute('source') ?? '',
      target: mapping.attribute('target') ?? '',
    }));
}

function propertiesOf(element: XmlElement): Readonly<Record<string, string>> {
  const properties = extensionOf(element, 'properties')?.children ?? [];
  return Object.fromEntries(
    properties.map((each) => [each.attribute('name') ?? '', each.attribute('value') ?? '']),
  );
}
