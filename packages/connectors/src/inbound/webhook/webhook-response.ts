/** Builds a webhook's response: the result of an expression, or the reason why the request was rejected (spec 34 §5). */
import { STATUS_CODES, validateHeaderName, validateHeaderValue } from 'node:http';
import { GatewayError, type JsonValue, type StatusName } from '@grevy/client';
import { ConnectorInputError } from '../../errors.js';
import { isJsonObject, jsonText, plainText } from '../../json.js';
import { UNREADABLE_TEXT } from '../../text.js';
import { INVALID_ELEMENT, RESULT_TOO_LARGE } from '../event-reader.js';

export interface WebhookResponse {
  readonly status: number;
  /** The response's headers, by lower-case name. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** The rejection of a request. Its message is sent to the caller, who may be anybody. */
export class WebhookRejection extends Error {
  constructor(
    readonly status: number,
    message: string,
    readonly headers: WebhookResponse['headers'] = {},
  ) {
    super(message);
  }

  get response(): WebhookResponse {
    const { status, message: detail } = this;
    const headers = { ...this.headers, 'content-type': 'application/problem+json' };
    return { status, headers, body: jsonText({ title: STATUS_CODES[status], status, detail }) };
  }
}

export const RETRY_SOON = { 'retry-after': '1' };

export function webhookIsDown(): WebhookRejection {
  return new WebhookRejection(503, 'The webhook is down. The log of the connectors says why.', RETRY_SOON);
}

/**
 * The status and message that a caller gets for each rejection by the engine. The gateway's own messages reveal its address and
 * the model, so they go only to the log.
 */
const ENGINE_REJECTIONS: Partial<Record<StatusName, readonly [status: number, message: string]>> = {
  INVALID_ARGUMENT: [400, 'The engine has rejected the event as not valid.'],
  NOT_FOUND: [404, 'Nothing in the engine waits for this event.'],
  ALREADY_EXISTS: [409, 'The engine has rejected the event in its present state.'],
  FAILED_PRECONDITION: [409, 'The engine has rejected the event in its present state.'],
  RESOURCE_EXHAUSTED: [429, 'The engine is overloaded. Try again later.'],
  UNAVAILABLE: [503, 'The engine cannot be reached. Try again later.'],
  DEADLINE_EXCEEDED: [504, 'The engine has not responded in time. It may have taken the event.'],
};

const STATUS_OF_CODE = new Map([
  [UNREADABLE_TEXT, 400],
  [RESULT_TOO_LARGE, 413],
]);

/** The headers that the HTTP server computes itself, so that an expression cannot set them. */
const FRAMING_HEADERS = /^(content-length|transfer-encoding|connection)$/;

/**
 * Converts an error to the status and message that the caller gets.
 * @param mask hides secrets in a message
 */
export function rejectionOf(error: unknown, mask: (text: string) => string): WebhookRejection {
  if (error instanceof WebhookRejection) return error;
  if (error instanceof ConnectorInputError && error.code === INVALID_ELEMENT) return webhookIsDown();
  if (error instanceof ConnectorInputError)
    return new WebhookRejection(STATUS_OF_CODE.get(error.code ?? '') ?? 422, mask(error.message));
  const known = error instanceof GatewayError ? ENGINE_REJECTIONS[error.code] : undefined;
  const [status, message] = known ?? [500, 'The webhook has failed. The log of the connectors says why.'];
  return new WebhookRejection(status, message);
}

/**
 * Converts the result of a response expression to an HTTP response.
 * @param name the name of the expression, for error messages
 * @throws ConnectorInputError unless the result is null or a valid `{statusCode?, headers?, body?}`
 */
export function responseOf(name: string, result: JsonValue): WebhookResponse {
  const invalid = (expected: string): Error =>
    new ConnectorInputError(`Expected the ${name} to give ${expected}.`);
  const parts = result ?? {};
  if (!isJsonObject(parts)) throw invalid('a context such as {statusCode: 200, body: {}}');
  const status = Number(plainText(parts['statusCode'] ?? 200));
  if (!Number.isInteger(status) || status < 200 || status > 599)
    throw invalid('a statusCode from 200 to 599');
  const given = parts['headers'] ?? {};
  if (!isJsonObject(given)) throw invalid('its headers as a context');
  const headers = new Map<string, string>();
  for (const [header, value] of Object.entries(given)) {
    if (value === null || FRAMING_HEADERS.test(header.toLowerCase())) continue;
    if (!isValidHeader(header, plainText(value)))
      throw invalid('headers without line breaks or special characters');
    headers.set(header.toLowerCase(), plainText(value));
  }
  const body = parts['body'] ?? null;
  if (body === null) return { status, headers: Object.fromEntries(headers), body: '' };
  const type =
    headers.get('content-type') ??
    (typeof body === 'string' ? 'text/plain; charset=utf-8' : 'application/json');
  return {
    status,
    headers: { ...Object.fromEntries(headers), 'content-type': type },
    body: textOf(body, type),
  };
}

function isValidHeader(name: string, value: string): boolean {
  try {
    validateHeaderName(name);
    validateHeaderValue(name, value);
    return true;
  } catch {
    return false;
  }
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
};

/**
 * Serialises a response's body. The body often repeats the caller's input, so a browser must not be able to interpret that as
 * markup.
 */
function textOf(body: JsonValue, contentType: string): string {
  if (typeof body !== 'string') {
    const isJson = /^[^;]*[/+]json\s*(;|$)/i.test(contentType);
    return isJson ? jsonText(body) : jsonText(body).replaceAll('<', '\\u003c');
  }
  return /^[^;]*[/+]xml\s*(;|$)/i.test(contentType)
    ? body
    : body.replace(/[&<>"']/g, (character) => ENTITIES[character] ?? character);
}
