/** Builds the document tree during parsing. No other module changes an element. */
import {
  XML_NAMESPACE,
  XMLNS_NAMESPACE,
  type XmlAttribute,
  type XmlElement,
  type XmlName,
} from './document.js';
import { XML_LIMITS } from './limits.js';
import type { XmlMeter } from './meter.js';

export class TreeElement implements XmlElement {
  readonly name: string;
  readonly prefix: string;
  readonly localName: string;
  readonly namespace: string;
  endLine: number;
  isClosed = false;
  readonly #attributes: readonly XmlAttribute[];
  readonly #children: TreeElement[] = [];
  readonly #meter: XmlMeter | undefined;
  #characters = '';
  /** The XML namespaces that this element declares, by prefix. */
  readonly #declared: ReadonlyMap<string, string> | undefined;

  constructor(
    tag: XmlName,
    attributes: readonly XmlAttribute[],
    readonly parent: TreeElement | undefined,
    readonly line: number,
    meter?: XmlMeter,
  ) {
    this.name = tag.name;
    this.prefix = tag.prefix;
    this.localName = tag.localName;
    this.namespace = tag.namespace;
    this.endLine = line;
    this.#declared = declaredNamespaces(attributes);
    this.#attributes = attributes;
    this.#meter = meter;
    if (parent !== undefined) parent.#children.push(this);
  }

  get attributes(): readonly XmlAttribute[] {
    this.#meter?.lookups(1 + this.#attributes.length);
    return this.#attributes;
  }

  get children(): readonly TreeElement[] {
    this.#meter?.lookups(1 + this.#children.length);
    return this.#children;
  }

  close(line: number): void {
    this.endLine = line;
    this.isClosed = true;
  }

  /** Marks the element as open again, because the end tag that closed it belonged to another element. */
  reopen(): void {
    this.isClosed = false;
  }

  appendText(text: string): void {
    this.#characters += text;
  }

  attribute(localName: string, namespace = ''): string | undefined {
    for (const attribute of this.attributes) {
      if (attribute.localName === localName && attribute.namespace === namespace) {
        return attribute.value === '' ? undefined : this.#metered(attribute.value);
      }
    }
    return undefined;
  }

  text(): string {
    return this.#metered(this.#characters);
  }

  #metered(text: string): string {
    this.#meter?.lookups(Math.floor(text.length / XML_LIMITS.charactersPerLookup));
    return text;
  }

  lookupNamespace(prefix: string): string | undefined {
    if (prefix === 'xml') return XML_NAMESPACE;
    if (prefix === 'xmlns') return XMLNS_NAMESPACE;
    const namespace = this.#declared?.get(prefix);
    if (namespace === undefined) return this.parent?.lookupNamespace(prefix);
    return namespace === '' ? undefined : namespace;
  }
}

function declaredNamespaces(attributes: readonly XmlAttribute[]): ReadonlyMap<string, string> | undefined {
  const declarations = attributes.filter(({ namespace }) => namespace === XMLNS_NAMESPACE);
  if (declarations.length === 0) return undefined;
  return new Map(declarations.map(({ prefix, localName, value }) => [prefix === '' ? '' : localName, value]));
}
