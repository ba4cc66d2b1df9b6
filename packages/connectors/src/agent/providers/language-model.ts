/** The result of reading a provider's settings: an API, the URL at which it is served, and a way to authenticate there. */
import type { JsonObject, JsonValue } from '@grevy/client';
import type { ConnectorContext } from '../../connector.js';
import { type Input, input, invalidInput } from '../../input.js';
import { plainText } from '../../json.js';
import { DEFAULT_MODEL_CALL_TIMEOUT_MS } from '../../limits.js';
import { authenticate, type readAuthentication } from '../../outbound/rest-authentication.js';
import type { RestRequest } from '../../outbound/rest-request.js';
import { duration } from '../agent-inputs.js';
import type { Api } from './apis.js';

/**
 * Adds the credentials to a request that is otherwise complete.
 * @returns a function that drops the cached token, to be called if the provider rejects the token
 */
export type Authorizer = (
  request: RestRequest,
  context: ConnectorContext,
  body: string,
) => Promise<(() => void) | undefined>;

export interface LanguageModel {
  readonly api: Api;
  /** The base URL, to which the API appends the path of its operation. */
  readonly baseUrl: URL;
  readonly model: string;
  readonly timeoutMs: number;
  readonly parameters: {
    readonly maxTokens?: number | undefined;
    readonly temperature?: number | undefined;
    readonly topP?: number | undefined;
    readonly topK?: number | undefined;
  };
  readonly authorize: Authorizer;
  readonly headers?: JsonObject;
  readonly queryParameters?: JsonObject;
  /** Extra properties for the request's body. They override those that the API sets. */
  readonly bodyProperties?: Readonly<Record<string, JsonValue | undefined>>;
}

export const optionalText = input.optional(input.text);
export const entries = input.optional(input.context, {});
export const SAMPLING = { temperature: input.optional(input.number), topP: input.optional(input.number) };

export const readTimeouts = input.object({
  timeout: input.optional(duration, DEFAULT_MODEL_CALL_TIMEOUT_MS),
});

/**
 * Returns an input that must match a pattern. It is for values that become a part of a host or a path, where other characters
 * could redirect the request.
 */
export function textLike(pattern: RegExp, expected: string): Input<string> {
  return (value, path) => {
    const text = input.text(value, path).trim();
    if (!pattern.test(text)) throw invalidInput(path, expected, value);
    return text;
  };
}

/**
 * Returns a copy of the endpoint's URL with a different path.
 * @param pathOf computes the base path from the endpoint's path, which it gets without a trailing slash
 */
export function withPath(endpoint: URL, pathOf: (path: string) => string): URL {
  const url = new URL(endpoint);
  url.pathname = pathOf(url.pathname.replace(/\/+$/, ''));
  return url;
}

/**
 * Returns an authorizer that sends the API key in a header. It does nothing if there is no key, or if the element sets that
 * header itself.
 */
export function keyIn(header: string, key: string | undefined, scheme = ''): Authorizer {
  return (request) => {
    if (key !== undefined && request.header(header) === undefined)
      request.setHeader(header, scheme + key.trim());
    return Promise.resolve(undefined);
  };
}

export function bearer(key: string | undefined): Authorizer {
  return keyIn('Authorization', key, 'Bearer ');
}

export function asForRest(authentication: ReturnType<typeof readAuthentication>): Authorizer {
  return (request, context) => authenticate(request, authentication, {}, context);
}

export function setHeaders(request: RestRequest, headers: JsonObject): void {
  for (const [name, value = null] of Object.entries(headers)) {
    if (value !== null) request.setHeader(name, plainText(value));
  }
}
