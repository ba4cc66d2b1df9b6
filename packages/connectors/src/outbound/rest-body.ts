/** The body of a REST call, by its content type (spec 34 §3.2). */
import type { JsonObject, JsonValue } from '@grevy/client';
import { ConnectorInputError } from '../errors.js';
import { type DocumentContent, type Documents, isDocumentReference } from '../gateway/documents.js';
import { childrenOf, isJsonList, isJsonObject, jsonText, plainText } from '../json.js';
import { MAX_RESPONSE_BYTES } from '../limits.js';
import { type FormPart, multipartBody } from '../network/multipart.js';

export interface EncodedBody {
  readonly contentType: string;
  readonly body: string | Uint8Array;
}

type ReadDocument = (reference: JsonValue) => Promise<DocumentContent>;

/** Encodes a request's body for its content type. Returns undefined if there is no body. */
export async function encodeBody(
  value: JsonValue,
  contentType = 'application/json',
  ignoresNulls: boolean,
  documents: Documents,
): Promise<EncodedBody | undefined> {
  if (value === null) return undefined;
  if (typeof value === 'string') return { contentType, body: value };
  const read = boundedReader(documents);
  const mediaType = contentType.split(';')[0]?.trim().toLowerCase();
  if (mediaType === 'multipart/form-data' && isJsonObject(value))
    return multipartBody(await partsOf(value, read));
  const inlined = await withDocumentsInlined(value, ignoresNulls, read);
  if (mediaType === 'application/x-www-form-urlencoded' && isJsonObject(inlined)) {
    const fields = fieldsOf(inlined).map(([name, item]): [string, string] => [name, plainText(item)]);
    return { contentType, body: new URLSearchParams(fields).toString() };
  }
  return { contentType, body: jsonText(inlined) };
}

/** Returns the fields of a form. A list becomes a repeated field, and null is left out. */
function fieldsOf(form: JsonObject): readonly (readonly [string, JsonValue])[] {
  return Object.entries(form).flatMap(([name, value]) =>
    (isJsonList(value) ? value : [value]).flatMap((item) => (item === null ? [] : [[name, item] as const])),
  );
}

/** Returns the parts of a multipart form. A document becomes a file, and any other context becomes JSON. */
async function partsOf(form: JsonObject, read: ReadDocument): Promise<readonly FormPart[]> {
  const parts: FormPart[] = [];
  for (const [name, value] of fieldsOf(form)) {
    const contentType = typeof value === 'object' && { contentType: 'application/json' };
    parts.push(
      isDocumentReference(value)
        ? { name, ...(await read(value)) }
        : { name, content: plainText(value), ...contentType },
    );
  }
  return parts;
}

/** Replaces each document reference with the document's content in base64. */
async function withDocumentsInlined(
  value: JsonValue,
  ignoresNulls: boolean,
  read: ReadDocument,
): Promise<JsonValue> {
  if (typeof value !== 'object' || value === null) return value;
  if (isDocumentReference(value)) return (await read(value)).content.toString('base64');
  const entries: [string, JsonValue][] = [];
  for (const [key, item] of childrenOf(value)) {
    const isPlain = typeof item !== 'object' || item === null;
    entries.push([key, isPlain ? item : await withDocumentsInlined(item, ignoresNulls, read)]);
  }
  if (isJsonList(value)) return entries.map(([, item]) => item);
  return Object.fromEntries(ignoresNulls ? entries.filter(([, item]) => item !== null) : entries);
}

/**
 * Returns a function that reads documents, and fails once their total size exceeds a limit. A few document references could
 * otherwise load more than fits into memory.
 */
function boundedReader(documents: Documents): ReadDocument {
  let bytes = 0;
  return async (reference) => {
    const document = await documents.read(reference);
    bytes += document.content.length;
    if (bytes <= MAX_RESPONSE_BYTES) return document;
    throw new ConnectorInputError(
      `The documents of the body have more than ${MAX_RESPONSE_BYTES} bytes (MAX_RESPONSE_BYTES).`,
    );
  };
}
