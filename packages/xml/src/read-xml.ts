/** Reads a document that must be well-formed and valid against a schema, or reports its first error. */
import type { XmlOrigin } from './decode.js';
import type { XmlDocument } from './document.js';
import type { XmlMeter } from './meter.js';
import { parseXml } from './parse.js';
import type { Schema } from './schema/schema.js';
import { validate } from './schema/validate.js';

export type XmlReadResult =
  | { readonly ok: true; readonly document: XmlDocument }
  | { readonly ok: false; readonly problem: XmlProblem };

export interface XmlProblem {
  /** `fatal` means that the document is not well-formed, and `error` that it violates the schema. */
  readonly severity: 'fatal' | 'error';
  readonly line: number;
  readonly message: string;
}

/** Parses and validates a document. If it is malformed, a schema violation earlier in the text is reported instead. */
export function readXml(
  bytes: Uint8Array,
  schema: Schema,
  meter?: XmlMeter,
  origin?: XmlOrigin,
): XmlReadResult {
  const parsed = parseXml(bytes, meter, origin);
  const document = parsed.ok ? parsed.document : parsed.rest;
  const violation = document && validate(document, schema);
  if (violation !== undefined) return { ok: false, problem: { severity: 'error', ...violation } };
  return parsed.ok ? parsed : { ok: false, problem: { severity: 'fatal', ...parsed.fatal } };
}
