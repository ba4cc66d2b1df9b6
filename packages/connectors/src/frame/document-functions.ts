/**
 * Evaluates calls of document functions in the inputs of a job, such as `{"camunda.function.type": "getText", params:
 * [document]}` (spec 34 §2.5).
 */
import type { JsonValue } from '@grevy/client';
import { ConnectorInputError } from '../errors.js';
import { type Documents, isDocumentReference } from '../gateway/documents.js';
import { markUntrusted, TYPE_KEY } from '../gateway/untrusted-documents.js';
import { input } from '../input.js';
import { childrenOf, isJsonList, isJsonObject, parseJson, plainText } from '../json.js';
import { readText } from '../text.js';
import { durationMs, evaluateExpression, type ExpressionRuntime } from './expressions.js';

export const FUNCTION_KEY = 'camunda.function.type';
/**
 * The name of the function that creates a GitHub app token. Unlike the document functions, it is evaluated when a REST call is
 * authenticated, because only the call's URL says which GitHub server is meant.
 */
export const GITHUB_APP_FUNCTION = 'createGithubAppInstallationToken';

type DocumentFunction = (
  documents: Documents,
  subject: JsonValue,
  option: string | undefined,
  runtime: ExpressionRuntime | undefined,
) => Promise<JsonValue>;

const FUNCTIONS = {
  async getText(documents, subject, charset) {
    const { content, contentType, fileName } = await documents.read(subject);
    return readText(
      content,
      charset === undefined ? contentType : `charset=${charset}`,
      `The document '${fileName}'`,
    );
  },
  async getJson(documents, subject, expression, runtime) {
    const { content, contentType, fileName } = await documents.read(subject);
    const json = parseDocument(readText(content, contentType, `The document '${fileName}'`));
    return markUntrusted(
      expression === undefined
        ? json
        : evaluateExpression('expression of getJson', expression, isJsonObject(json) ? json : {}, runtime),
    );
  },
  async base64(documents, subject) {
    const bytes = isDocumentReference(subject)
      ? (await documents.read(subject)).content
      : Buffer.from(plainText(subject));
    return bytes.toString('base64');
  },
  createLink: (documents, subject, timeToLive = 'PT1H') =>
    documents.link(subject, durationMs('the time to live of createLink', timeToLive)),
} satisfies Record<string, DocumentFunction>;

const readCall = input.object({
  [FUNCTION_KEY]: input.choice(...(Object.keys(FUNCTIONS) as (keyof typeof FUNCTIONS)[])),
  params: input.list(input.json),
});

/** Whether the source of a mapping may call one of these functions. */
export function namesDocumentFunction(source: string): boolean {
  return source.split(FUNCTION_KEY).length > source.split(GITHUB_APP_FUNCTION).length;
}

/** Returns the value with each call of a document function replaced by its result. Inner calls are evaluated first. */
export async function callDocumentFunctions(
  value: JsonValue,
  path: string,
  documents: Documents,
  runtime?: ExpressionRuntime,
): Promise<JsonValue> {
  if (typeof value !== 'object' || value === null) return value;
  const entries: [string, JsonValue][] = [];
  for (const [key, item] of childrenOf(value)) {
    // A function call in a document's type field is not evaluated. Untrusted data must not refer to `external` documents, and a
    // computed type would escape that check in `markUntrusted`.
    entries.push([
      key,
      key === TYPE_KEY ? item : await callDocumentFunctions(item, `${path}.${key}`, documents, runtime),
    ]);
  }
  if (isJsonList(value)) return entries.map(([, item]) => item);
  const evaluated = Object.fromEntries(entries);
  if (!Object.hasOwn(evaluated, FUNCTION_KEY) || evaluated[FUNCTION_KEY] === GITHUB_APP_FUNCTION)
    return evaluated;
  const call = readCall(evaluated, path);
  const [subject = null, option = null] = call.params;
  return FUNCTIONS[call[FUNCTION_KEY]](
    documents,
    subject,
    input.optional(input.text)(option, `${path}.params[2]`),
    runtime,
  );
}

function parseDocument(text: string): JsonValue {
  try {
    return parseJson(text);
  } catch {
    throw new ConnectorInputError('The document that getJson was given is not JSON.');
  }
}
