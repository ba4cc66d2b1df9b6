/** The REST connector (spec 34 §3). GraphQL and HTTP polling make their requests with it, too. */
import { CLIENT_VERSION, type JsonObject, type JsonValue } from '@grevy/client';
import { type ConnectorContext, defineConnector } from '../connector.js';
import { type Input, input, type InputValues, invalidInput } from '../input.js';
import { plainText } from '../json.js';
import { DEFAULT_CONNECT_TIMEOUT_MS, DEFAULT_READ_TIMEOUT_MS } from '../limits.js';
import type { ClientTls } from '../network/http-message.js';
import { authenticate, credentialsBelow, readAuthentication } from './rest-authentication.js';
import { encodeBody } from './rest-body.js';
import { RestRequest } from './rest-request.js';
import { readReturnFormat, restResponseOf, statusError } from './rest-response.js';

const seconds: Input<number> = (value, path) => {
  const number = input.number(value, path);
  if (number < 0) throw invalidInput(path, 'a number of seconds, or 0 for no timeout', value);
  return number;
};

const flag = input.optional(input.boolean, false);

const text = input.optional(input.text);

const clientTls: Input<ClientTls | undefined> = (value, path) => {
  const given = input.object({
    clientCertificate: text,
    clientPrivateKey: text,
    privateKeyPassword: text,
    trustedCertificate: text,
  })(value, path);
  if (Object.values(given).every((field) => field === undefined)) return undefined;
  return {
    certificate: given.clientCertificate,
    privateKey: given.clientPrivateKey,
    password: given.privateKeyPassword,
    trusted: given.trustedCertificate === undefined ? undefined : [given.trustedCertificate],
  };
};

export const REST_INPUTS = {
  url: input.text,
  method: input.optional(input.choice('GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD'), 'GET'),
  headers: input.optional(input.context, {}),
  queryParameters: input.optional(input.context, {}),
  body: input.json,
  authentication: readAuthentication,
  connectionTimeoutInSeconds: input.optional(seconds, DEFAULT_CONNECT_TIMEOUT_MS / 1000),
  readTimeoutInSeconds: input.optional(seconds, DEFAULT_READ_TIMEOUT_MS / 1000),
  ignoreNullValues: flag,
  followRedirects: flag,
  skipEncoding: flag,
  storeResponse: flag,
  documentReturnFormat: readReturnFormat,
  clientTls,
};

export const REST_CREDENTIALS = [
  ...credentialsBelow('authentication'),
  'clientTls.clientPrivateKey',
  'clientTls.privateKeyPassword',
];

export type RestInputs = InputValues<typeof REST_INPUTS>;

export type RestContext = Pick<ConnectorContext, 'network' | 'documents' | 'mask'>;

export const REST_CONNECTOR = defineConnector({
  type: 'io.camunda:http-json:1',
  inputs: REST_INPUTS,
  credentials: REST_CREDENTIALS,
  execute: callRest,
});

const METHODS_WITH_BODY: ReadonlySet<string> = new Set(['POST', 'PUT', 'PATCH']);

/**
 * Makes a REST call, and returns `{status, reason, headers, body, document}`.
 * @throws ConnectorError for a status of 400 or more, with the status as its code
 */
export async function callRest(inputs: RestInputs, context: RestContext): Promise<JsonObject> {
  const request = new RestRequest(inputs.url, inputs.skipEncoding);
  request.setHeader('User-Agent', `grevy-connectors/${CLIENT_VERSION}`);
  for (const [name, value] of Object.entries(inputs.headers)) {
    if (value !== null) request.setHeader(name, plainText(value));
  }
  for (const [name, value] of Object.entries(inputs.queryParameters)) request.addParameter(name, value);
  const content: JsonValue = METHODS_WITH_BODY.has(inputs.method) ? inputs.body : null;
  const encoded = await encodeBody(
    content,
    request.header('Content-Type'),
    inputs.ignoreNullValues,
    context.documents,
  );
  if (encoded !== undefined) request.setHeader('Content-Type', encoded.contentType);
  const options = {
    connectTimeoutMs: inputs.connectionTimeoutInSeconds * 1000,
    readTimeoutMs: inputs.readTimeoutInSeconds * 1000,
    tls: inputs.clientTls,
  };
  const forgetToken = await authenticate(request, inputs.authentication, options, context);
  const response = await context.network.request({
    url: request.url,
    method: inputs.method,
    headers: request.headers,
    body: encoded?.body,
    followRedirects: inputs.followRedirects,
    ...options,
  });
  // The cached token is dropped, because a revoked token would fail every retry until it expires.
  if (response.status === 401) forgetToken?.();
  if (response.status >= 400) throw statusError(response);
  const { choice = inputs.storeResponse ? 'DOCUMENT' : 'JSON', encoding } = inputs.documentReturnFormat;
  return restResponseOf(response, { choice, encoding }, context.documents);
}
