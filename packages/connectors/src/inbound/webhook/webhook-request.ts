/** A request to a webhook, and the content of its body (spec 34 §5). */
import { isUtf8 } from 'node:buffer';
import type { JsonValue } from '@grevy/client';
import { append } from '@grevy/protocol/group-by';
import type { NewDocument } from '../../gateway/documents.js';
import { JsonLimitError, parseJson } from '../../json.js';
import { decodeText } from '../../network/http-message.js';
import { partsOf } from './multipart-parts.js';
import { WebhookRejection } from './webhook-response.js';

export interface WebhookContent {
  readonly kind: 'json' | 'form' | 'text' | 'documents';
  /** The value that expressions see as `request.body`. */
  readonly body: JsonValue;
  readonly documents?: readonly NewDocument[];
}

export interface WebhookRequestParts {
  readonly method: string;
  /** The URL as the caller has addressed it, without the query. */
  readonly url: string;
  readonly query: URLSearchParams;
  /** The request's headers, by lower-case name. */
  readonly headers: Readonly<Record<string, string>>;
  readonly bytes: Buffer;
}

export interface WebhookRequest extends WebhookRequestParts {
  /** The query parameters. A repeated parameter has only its first value, which is the one that a signature covers. */
  readonly parameters: ReadonlyMap<string, string>;
  /**
   * Returns the parsed body. It is parsed on first use, so most rejected requests are never parsed.
   * @throws WebhookRejection
   */
  content(): Promise<WebhookContent>;
}

export function webhookRequestOf(parts: WebhookRequestParts): WebhookRequest {
  const parameters = new Map<string, string>();
  for (const [name, value] of parts.query) if (!parameters.has(name)) parameters.set(name, value);
  let content: Promise<WebhookContent> | undefined;
  return { ...parts, parameters, content: () => (content ??= contentOf(parts)) };
}

/**
 * Whether a FEEL text may read the body. If it reads only headers and parameters, an unauthenticated body need not be parsed for
 * it.
 */
export function mayReadBody(expression = ''): boolean {
  return /\bbody\b|\brequest\b(?!-|\s*\.\s*(headers|params)\b)/.test(expression);
}

/**
 * Returns the value that expressions see as `request`.
 * @throws WebhookRejection if the body cannot be parsed
 */
export async function requestValueOf(request: WebhookRequest, needsBody = true) {
  const body = needsBody ? (await request.content()).body : null;
  return { body, headers: request.headers, params: Object.fromEntries(request.parameters) };
}

async function contentOf({ bytes, headers }: WebhookRequestParts): Promise<WebhookContent> {
  if (bytes.length === 0) return { kind: 'json', body: {} };
  if (!/^(identity)?$/i.test(headers['content-encoding'] ?? ''))
    throw new WebhookRejection(415, 'A webhook does not take a compressed body.');
  const contentType = headers['content-type'] ?? '';
  const mediaType = contentType.replace(/;.*/, '').trim().toLowerCase();
  if (mediaType === 'multipart/form-data') return multipartContentOf(bytes, contentType);
  const isJson = /[/+]json$/.test(mediaType);
  if (!isUtf8(bytes) && !/charset=/i.test(contentType)) {
    if (isJson) throw new WebhookRejection(400, 'The body is not valid UTF-8.');
    return {
      kind: 'documents',
      body: {},
      documents: [{ content: bytes, contentType: mediaType || undefined, fileName: 'body' }],
    };
  }
  const text = decodeText(bytes, contentType);
  if (mediaType === 'application/x-www-form-urlencoded')
    return { kind: 'form', body: fieldsOf(new URLSearchParams(withUtf8Escapes(text, contentType))) };
  try {
    if (isJson || /^\s*[[{]/.test(text)) return { kind: 'json', body: parseJson(text) };
  } catch (error) {
    if (isJson && error instanceof JsonLimitError) throw new WebhookRejection(413, error.message);
    if (isJson) throw new WebhookRejection(400, 'The body is not valid JSON.');
  }
  return { kind: 'text', body: text };
}

/** Parses a multipart body. Every part becomes a document, and parts that are not files also become fields of the body. */
async function multipartContentOf(bytes: Buffer, contentType: string): Promise<WebhookContent> {
  const parts = await partsOf(bytes, contentType);
  const documents = parts.map(({ name, fileName, ...part }) => ({ ...part, fileName: fileName ?? name }));
  const fields = parts.filter(({ fileName }) => fileName === undefined);
  return {
    kind: 'documents',
    body: fieldsOf(fields.map(({ name, content }) => [name, fieldText(content, contentType)])),
    documents,
  };
}

/** Re-encodes a form's percent escapes as UTF-8, because `URLSearchParams` supports no other charset. */
function withUtf8Escapes(form: string, contentType: string): string {
  return form.replace(/%[89a-f][\da-f](?:%[\da-f]{2})*/gi, (escapes) =>
    encodeURIComponent(fieldText(Buffer.from(escapes.replaceAll('%', ''), 'hex'), contentType)),
  );
}

/**
 * Decodes a form field as UTF-8 if it is valid UTF-8, because senders often name no charset or a wrong one. The fallback is the
 * charset that the request names, or else windows-1252, the legacy default of browsers.
 */
function fieldText(bytes: Buffer, contentType: string): string {
  return isUtf8(bytes) ? bytes.toString() : decodeText(bytes, `${contentType}; charset=windows-1252`);
}

/** Converts form fields to a context. A repeated field becomes a list. */
function fieldsOf(fields: Iterable<readonly [string, string]>): JsonValue {
  const byName = new Map<string, [string, ...string[]]>();
  for (const [name, value] of fields) append(byName, name, value);
  return Object.fromEntries(
    [...byName].map(([name, values]) => [name, values.length === 1 ? values[0] : values]),
  );
}
