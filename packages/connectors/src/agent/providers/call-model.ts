/**
 * Makes one call of a language model. The AI SDK builds the request and parses the response, which travel over the connectors'
 * guarded network.
 */
import type { SharedV4Warning } from '@ai-sdk/provider';
import type { JsonValue } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import type { ConnectorContext } from '../../connector.js';
import { ConnectorError, ConnectorInputError } from '../../errors.js';
import { input } from '../../input.js';
import { isJsonList, isJsonObject, jsonText, parseJson, plainText } from '../../json.js';
import type { HttpResponse } from '../../network/http-message.js';
import { RestRequest } from '../../outbound/rest-request.js';
import { bodyOf } from '../../outbound/rest-response.js';
import { modelError } from '../agent-errors.js';
import type { AssistantMessage } from '../messages.js';
import { backoffMsAfter } from './backoff.js';
import { checkedFinishReason, type FinishReason, withheld } from './finish-reason.js';
import { type LanguageModel, setHeaders, withPath } from './language-model.js';
import { markedJson, unmarked } from './large-integers.js';
import { assistantMessageOf, callOptionsOf, jsonOrText, type Prompt } from './library-prompt.js';

export interface Answer {
  /** The language model's message. It has a text or a tool call, and the ids of its tool calls may be empty or duplicated. */
  readonly message: AssistantMessage;
  readonly finishReason: FinishReason;
  readonly inputTokens: number;
  readonly outputTokens: number;
}

/**
 * The library gets placeholders instead of the real address and credential. No real host has a name below `invalid` (RFC 6761
 * §6.4).
 */
const PLACEHOLDERS = { baseURL: 'https://provider.invalid', apiKey: 'placeholder' };
/**
 * Matches the headers set by the AI SDK that are forwarded to the provider. The SDK's other headers contain only a placeholder
 * API key, or describe this machine.
 */
const API_HEADERS = /^(content-type|anthropic-.+)$/;

/** Calls the language model with exactly one request. Only the job's retries repeat the call. */
export async function callModel(
  model: LanguageModel,
  prompt: Prompt,
  context: ConnectorContext,
): Promise<Answer> {
  // The original error is kept here, because the library wraps any error that `fetch` throws.
  let failure: ConnectorError | undefined;
  let status: string | undefined;
  const send: typeof fetch = async (url, init) => {
    try {
      const { pathname } = new URL(url instanceof Request ? url.url : url);
      const response = await exchange(model, pathname, init ?? {}, context);
      status = model.api.statusIn?.(response);
      return new Response(markedJson(response));
    } catch (error) {
      throw (failure = failedCall(error));
    }
  };
  const library = model.api.open({ ...PLACEHOLDERS, fetch: send }, model.model);
  const { content, finishReason, usage, warnings } = await library
    .doGenerate(callOptionsOf(model, prompt))
    .then(undefined, (error: unknown) => {
      throw failure ?? unusable(model, error);
    });
  for (const warning of warnings) context.log.warn(formatWarning(warning));
  const message = assistantMessageOf(content);
  return {
    message,
    finishReason: checkedFinishReason(message, { ...finishReason, raw: finishReason.raw ?? status }),
    inputTokens: usage.inputTokens.total ?? 0,
    outputTokens: usage.outputTokens.total ?? 0,
  };
}

/** Sends the request to the provider, and returns the body of a successful response. */
async function exchange(
  model: LanguageModel,
  operation: string,
  init: RequestInit,
  context: ConnectorContext,
): Promise<JsonValue> {
  const request = new RestRequest(withPath(model.baseUrl, (base) => base + operation).href, true);
  for (const [name, value] of new Headers(init.headers)) {
    if (API_HEADERS.test(name)) request.setHeader(name, value);
  }
  setHeaders(request, model.headers ?? {});
  for (const [name, value = null] of Object.entries(model.queryParameters ?? {}))
    request.addParameter(name, value);
  const written = parseJson(unmarked(typeof init.body === 'string' ? init.body : ''));
  const body = jsonText({ ...input.context(written, 'request'), ...model.bodyProperties });
  const forgetToken = await model.authorize(request, context, body);
  const { url, headers } = request;
  const readTimeoutMs = model.timeoutMs;
  const response = await context.network.request({ url, method: 'POST', headers, body, readTimeoutMs });
  if (response.status === 401 || response.status === 403) forgetToken?.();
  const json = response.status >= 300 ? bodyOf(response) : jsonOrText(response.text());
  // Some proxies report an error with status 200.
  if (response.status >= 300 || (isJsonObject(json) && json.error)) throw rejection(response, json, context);
  const refusal = model.api.refusalIn?.(json);
  if (refusal) throw withheld('refusal', plainText(refusal));
  return model.api.normalized?.(json) ?? json;
}

function rejection(response: HttpResponse, body: JsonValue, context: ConnectorContext): ConnectorError {
  const { status } = response;
  // Vertex AI puts some errors into a list.
  const first = isJsonList(body) ? (body[0] ?? body) : body;
  const error = isJsonObject(first) ? (first.error ?? first) : first;
  const reason = plainText(isJsonObject(error) ? (error.message ?? error) : error);
  return new ConnectorError(`The language model responded with status ${status}: ${reason}`, {
    code: 'FAILED_MODEL_CALL',
    variables: { response: { status, body } },
    retryAfterMs: backoffMsAfter(response, context),
  });
}

function failedCall(error: unknown): ConnectorError {
  const known = error instanceof ConnectorError ? error : undefined;
  if (known !== undefined && (known instanceof ConnectorInputError || known.code === 'FAILED_MODEL_CALL'))
    return known;
  const message = `The call of the language model failed. ${messageOf(error)}`;
  return new ConnectorError(message, { code: 'FAILED_MODEL_CALL', retries: known?.retries, cause: error });
}

/** Returns the error for a prompt that the library has rejected, or for a successful response that it cannot read. */
function unusable({ baseUrl }: LanguageModel, error: unknown): ConnectorError {
  return modelError(
    'FAILED_MODEL_CALL',
    `The call of ${baseUrl.host} gave no answer of a language model (${messageOf(error)}). Check the endpoint and the type of the provider.`,
  );
}

/**
 * Formats a warning of the AI SDK, for example that it has left out a setting which the chosen language model does not support.
 */
function formatWarning(warning: SharedV4Warning): string {
  const text = 'message' in warning ? warning.message : (warning.details ?? warning.feature);
  return `The request to the language model was adapted: ${text}`;
}
