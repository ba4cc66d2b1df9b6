/**
 * The tree of a parsed document, which the BPMN and DMN readers traverse.
 *
 * Invariants:
 *   1. The tree is complete: it has every element and attribute of the document, as written, in document order.
 *   2. Text has its entities and line ends resolved, but is never trimmed here.
 */

export interface XmlDocument {
  readonly root: XmlElement;
}

/** The name of an element or an attribute. */
export interface XmlName {
  /** The name as written, with its prefix. */
  readonly name: string;
  readonly prefix: string;
  readonly localName: string;
  /** The namespace, or an empty string if there is none. The default namespace does not apply to attributes. */
  readonly namespace: string;
}

export interface XmlAttribute extends XmlName {
  readonly value: string;
}

export interface XmlElement extends XmlName {
  /** The attributes in document order, including namespace declarations (`xmlns…`). */
  readonly attributes: readonly XmlAttribute[];
  readonly parent: XmlElement | undefined;
  readonly children: readonly XmlElement[];
  /** Line (from 1) on which the start tag ends: the line that XML parsers report for an element. */
  readonly line: number;
  /** Line on which the end tag ends. */
  readonly endLine: number;
  /** Whether the parser reached the element's end tag. It is false only in the partial tree of a malformed document. */
  readonly isClosed: boolean;
  /**
   * Returns an attribute's value. If no namespace is given, it finds the unprefixed attribute. An empty value counts as absent,
   * as it does in Zeebe's model library; `attributes` still lists it.
   */
  attribute(localName: string, namespace?: string): string | undefined;
  /** The character data directly inside the element; that of child elements is not included. */
  text(): string;
  /**
   * Returns the namespace that a prefix is bound to at this element, or undefined if it is unbound. The prefix '' gives the
   * default namespace.
   */
  lookupNamespace(prefix: string): string | undefined;
}

export const XML_NAMESPACE = 'http://www.w3.org/XML/1998/namespace';
export const XMLNS_NAMESPACE = 'http://www.w3.org/2000/xmlns/';
export const XSI_NAMESPACE = 'http://www.w3.org/2001/XMLSchema-instance';
