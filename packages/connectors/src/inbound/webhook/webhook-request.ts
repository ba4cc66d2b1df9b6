/** A request to a webhook, and the content of its body (spec 34 §5). */
import type { JsonValue } from '@grevy/client';
import { append } from '@grevy/protocol/grouping';
import { charsetOf, decodeText, lossyText, UndecodableText, withUtf8Escapes } from '@grevy/protocol/text';
import { unreadableBody } from '../../frame/unreadable-body.js';
import type { NewDocument } from '../../gateway/documents.js';
import { JsonLimitError, parseJson } from '../../json.js';
import { charsetOfContent } from '../../text.js';
import { charsetOfForm } from './form-charset.js';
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
  /** The query as it was sent, with its escapes. */
  readonly query: string;
  /** The request's headers, by lower-case name. */
  readonly headers: Readonly<Record<string, string>>;
  readonly bytes: Buffer;
}

export interface WebhookRequest extends WebhookRequestParts {
  /**
   * Returns the query parameters. A repeated parameter has only its first value, which is the one that a signature covers.
   * @throws WebhookRejection if the query cannot be read
   */
  parameters(): ReadonlyMap<string, string>;
  /**
   * Returns the parsed body. It is parsed on first use, so most rejected requests are never parsed.
   * @throws WebhookRejection
   */
  content(): Promise<WebhookContent>;
}

export function webhookRequestOf(parts: WebhookRequestParts): WebhookRequest {
  let content: Promise<WebhookContent> | undefined;
  return {
    ...parts,
    parameters: () => parametersOf(parts.query),
    content: () => (content ??= contentOf(parts)),
  };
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
 * @param expression the only expression that gets the value. What it does not read is not parsed, so it cannot be rejected for that.
 * @throws WebhookRejection if the query or the body cannot be read
 */
export async function requestValueOf(request: WebhookRequest, expression = 'request') {
  const needsBody = mayReadBody(expression);
  const body = needsBody ? (await request.content()).body : null;
  const params = needsBody || /\bparams\b/.test(expression) ? Object.fromEntries(request.parameters()) : {};
  return { body, headers: request.headers, params };
}

function parametersOf(query: string): ReadonlyMap<string, string> {
  const charset = charsetOfFields(query);
  const parameters = new Map<string, string>();
  try {
    for (const [name, value] of new URLSearchParams(withUtf8Escapes(query, charset)))
      parameters.getOrInsert(name, value);
  } catch {
    throw new WebhookRejection(400, `The query is not valid ${charset.toUpperCase()}.`);
  }
  return parameters;
}

function charsetOfFields(urlEncoded: string): string {
  const fields = new URLSearchParams(urlEncoded);
  return charsetOfForm((name) => fields.get(name));
}

async function contentOf({ bytes, headers }: WebhookRequestParts): Promise<WebhookContent> {
  if (bytes.length === 0) return { kind: 'json', body: {} };
  if (!/^(identity)?$/i.test(headers['content-encoding'] ?? ''))
    throw new WebhookRejection(415, 'A webhook does not take a compressed body.');
  const contentType = headers['content-type'] ?? '';
  const mediaType = contentType.replace(/;.*/, '').trim().toLowerCase();
  if (mediaType === 'multipart/form-data') return multipartContentOf(bytes, contentType);
  const isJson = /[/+]json$/.test(mediaType);
  const isForm = mediaType === 'application/x-www-form-urlencoded';
  const charset = isForm
    ? charsetOf(contentType, charsetOfFields(lossyText(bytes)))
    : charsetOfContent(bytes, contentType);
  let text: string | undefined;
  try {
    text = decodeText(bytes, charset);
    if (isForm) return { kind: 'form', body: fieldsOf(new URLSearchParams(withUtf8Escapes(text, charset))) };
  } catch (error) {
    if (!(error instanceof UndecodableText)) throw error;
    const message = `The body is not valid ${charset.toUpperCase()}. Send it as UTF-8, or name its charset in Content-Type.`;
    // `curl --data-binary` labels any file as a form, so only a body that is text up to its escapes, or begins with a field, is one.
    const hasFields = isForm && (text !== undefined || /^[\w.%+[\]-]+=/.test(lossyText(bytes)));
    if (isJson || hasFields || /charset=/i.test(contentType)) throw new WebhookRejection(400, message);
    return {
      kind: 'documents',
      // A file such as a CSV export is of use as a document, but a model that expects its text must not get an empty body.
      body: /^text\/|[/+]xml$/.test(mediaType) ? unreadableBody(message) : {},
      documents: [{ content: bytes, contentType: mediaType || undefined, fileName: 'body' }],
    };
  }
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
  const documents = parts.map((part) => ({
    content: part.content,
    contentType: part.contentType,
    fileName: part.fileName ?? part.name,
  }));
  const fields = parts.flatMap(({ name, text }) => (text === undefined ? [] : [[name, text] as const]));
  return { kind: 'documents', body: fieldsOf(fields), documents };
}

/** Converts form fields to a context. A repeated field becomes a list. */
function fieldsOf(fields: Iterable<readonly [string, string]>): JsonValue {
  const byName = new Map<string, [string, ...string[]]>();
  for (const [name, value] of fields) append(byName, name, value);
  return Object.fromEntries(
    [...byName].map(([name, values]) => [name, values.length === 1 ? values[0] : values]),
  );
}
