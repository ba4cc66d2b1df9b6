/** Strict XML reading with positions, and validation against schema tables. */
export type { XmlAttribute, XmlDocument, XmlElement } from './document.js';
export { declaredEncoding, type XmlOrigin, xmlText } from './decode.js';
export { descendantsOf } from './descendants.js';
export { XSI_NAMESPACE } from './document.js';
export type { XmlMeter } from './meter.js';
export { parseXml } from './parse.js';
export { defineSchema, type NamespaceTable, type Schema } from './schema/schema.js';
export { validate } from './schema/validate.js';
export { readXml } from './read-xml.js';
