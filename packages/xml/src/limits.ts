/** Defines the limits of the XML reader, and the error message for each limit. */

export const XML_LIMITS = {
  /** The largest document, in bytes. The protocol's message size limit is much lower. */
  maxDocumentBytes: 16 * 1024 * 1024,
  /** The characters at the start of a document in which the name of its encoding is looked for. */
  maxDeclarationLength: 200,
  /** The maximum nesting depth of elements, where the root is level 1. This limit lets code traverse the tree recursively. */
  maxDepth: 512,
  /** Most attributes (namespace declarations included) of one element. */
  maxAttributes: 10_000,
  /**
   * An `XmlMeter` measures the work of reading a document in lookups. This many characters of a text or an attribute value count
   * as one lookup.
   */
  charactersPerLookup: 16,
} as const;

export const XML_LIMIT_MESSAGES = {
  documentBytes: `The document is larger than ${XML_LIMITS.maxDocumentBytes} bytes.`,
  depth: `Elements are nested deeper than ${XML_LIMITS.maxDepth} levels.`,
  attributes: (element: string) =>
    `Element "${element}" has more than ${XML_LIMITS.maxAttributes} attributes.`,
} as const;
