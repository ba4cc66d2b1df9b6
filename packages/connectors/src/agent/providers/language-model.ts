/** What the agent needs of a provider, and the HTTP exchange that all providers have in common. */
import type { JsonObject, JsonValue } from '@grevy/client';
import { messageOf } from '@grevy/protocol/message-of';
import { ConnectorError, ConnectorInputError } from '../../errors.js';
import { type Input, input } from '../../input.js';
import { isJsonObject, jsonText, parseJson, plainText } from '../../json.js';
import { DEFAULT_MODEL_CALL_TIMEOUT_MS } from '../../limits.js';
import type { HttpResponse } from '../../network/http-message.js';
import type { Network } from '../../network/network.js';
import { RestRequest } from '../../outbound/rest-request.js';
import { modelError } from '../agent-errors.js';
import { type AgentData, duration } from '../agent-inputs.js';
import type { PromptMessage } from '../attachments.js';
import type { AssistantMessage } from '../messages.js';
import type { Tool } from '../tool.js';

export interface Prompt {
  readonly messages: readonly PromptMessage[];
  readonly tools: readonly Tool[];
  readonly format: AgentData['response']['format'];
}

export interface Answer {
  /** The ids of its tool calls may be empty or repeat. */
  readonly message: AssistantMessage;
  /** The model has reached its limit of tokens. */
  readonly isCutOff: boolean;
  readonly inputTokens: number;
  readonly outputTokens: number;
}

/** One provider's API, with the settings of an element. */
export interface LanguageModel {
  readonly request: RestRequest;
  readonly timeoutMs: number;
  bodyOf(prompt: Prompt): object;
  readonly readAnswer: Input<Answer>;
}

export const readTimeouts = input.object({
  timeout: input.optional(duration, DEFAULT_MODEL_CALL_TIMEOUT_MS),
});

/** @param pathOf the path of the operation, from that of the endpoint without its last slash */
export function requestTo(
  endpoint: string,
  pathOf: (base: string) => string,
  headers: JsonObject,
): RestRequest {
  const request = new RestRequest(endpoint.trim(), true);
  request.url.pathname = pathOf(request.url.pathname.replace(/\/$/, ''));
  request.setHeader('Content-Type', 'application/json');
  for (const [name, value = null] of Object.entries(headers)) {
    if (value !== null) request.setHeader(name, plainText(value));
  }
  return request;
}

/** Exactly one request: only the job's retries repeat it. */
export async function callModel(model: LanguageModel, prompt: Prompt, network: Network): Promise<Answer> {
  const { url, headers } = model.request;
  const body = jsonText(model.bodyOf(prompt));
  const response = await network
    .request({ url, method: 'POST', headers, body, readTimeoutMs: model.timeoutMs })
    .catch((error: unknown) => {
      if (error instanceof ConnectorInputError) throw error;
      const retries = error instanceof ConnectorError ? error.retries : undefined;
      const message = `The call of the language model failed. ${messageOf(error)}`;
      throw new ConnectorError(message, { code: 'FAILED_MODEL_CALL', retries, cause: error });
    });
  const json = jsonOrText(response.text());
  // Some proxies report an error with status 200.
  if (response.status >= 300 || (isJsonObject(json) && json.error)) throw rejection(response, json);
  try {
    return model.readAnswer(json, 'response');
  } catch (error) {
    const field = /'([^']+)'/.exec(messageOf(error))?.[1] ?? 'response';
    throw modelError(
      'FAILED_MODEL_CALL',
      `The response of ${url.host} is not an answer of a language model: '${field}' is missing or not valid. Check the endpoint and the type of the provider.`,
    );
  }
}

export function jsonOrText(text: string): JsonValue {
  try {
    return parseJson(text);
  } catch {
    return text;
  }
}

function rejection({ status }: HttpResponse, body: JsonValue): ConnectorError {
  const error = isJsonObject(body) ? (body.error ?? body) : body;
  const reason = plainText(isJsonObject(error) ? (error.message ?? error) : error);
  return modelError('FAILED_MODEL_CALL', `The language model responded with status ${status}: ${reason}`, {
    response: { status, body },
  });
}
