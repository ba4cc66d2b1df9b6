/**
 * The APIs of language models. The AI SDK handles their wire formats (ADR 161), and this file describes the quirks that Grevy has
 * to handle itself.
 */
import type { LanguageModelV4, SharedV4ProviderOptions } from '@ai-sdk/provider';
import type { JsonValue } from '@grevy/client';
import { isJsonList, isJsonObject, plainText } from '../../json.js';
import {
  createAmazonBedrock,
  createAnthropic,
  createGoogleGenerativeAI,
  createOpenAI,
  createOpenAICompatible,
} from './libraries.js';

/** The settings for the AI SDK. With all of them given, it reads no environment variable and opens no connection itself. */
export interface LibrarySettings {
  readonly baseURL: string;
  readonly apiKey: string;
  readonly fetch: typeof fetch;
}

export interface Api {
  open(settings: LibrarySettings, model: string): LanguageModelV4;
  readonly options?: SharedV4ProviderOptions;
  /** Whether the API can produce JSON without a schema. */
  readonly hasJsonMode?: boolean;
  /** Whether the API treats all parameters of a tool as required by default. */
  readonly isStrictByDefault?: boolean;
  /** Whether the API rejects file names that repeat or that contain unusual characters. */
  readonly rejectsFileNames?: boolean;
  /** Extracts the text with which the model has declined to answer, which the library does not report. */
  refusalIn?(response: JsonValue): JsonValue;
  /** Extracts the response's status, for an API that gives a finish reason only in some cases. */
  statusIn?(response: JsonValue): string;
  /** Converts the response of a server that deviates from the API to the form that the library expects. */
  normalized?(response: JsonValue): JsonValue;
}

/** The key of the metadata that the library attaches to the tool calls of chat completions. */
export const CHAT_METADATA = 'openaiCompatible';

export const CHAT_COMPLETIONS: Api = {
  open: (settings, model) =>
    createOpenAICompatible({ ...settings, name: CHAT_METADATA, supportsStructuredOutputs: true })(model),
  // Strict mode is switched off, because it rejects every schema with an optional property.
  options: { [CHAT_METADATA]: { strictJsonSchema: false } },
  hasJsonMode: true,
  refusalIn: (response) => at(response, 'choices', 0, 'message', 'refusal'),
  normalized(response) {
    const choice = at(response, 'choices', 0);
    if (!isJsonObject(choice) || !isJsonObject(choice.message)) return response;
    // Some servers return a field `reasoning`. The AI SDK would send it back in the next request as `reasoning_content`, which
    // those servers reject, so the field is dropped.
    const message = {
      ...choice.message,
      reasoning: null,
      tool_calls: itemsOf(choice.message.tool_calls).map(withTextArguments),
    };
    return { choices: [{ ...choice, message }], usage: at(response, 'usage') };
  },
};

export const RESPONSES: Api = {
  open: (settings, model) => createOpenAI(settings).responses(model),
  // The BPMN process stores the conversation, so the provider need not keep it.
  options: { openai: { store: false, strictJsonSchema: false } },
  hasJsonMode: true,
  isStrictByDefault: true,
  statusIn: (response) => plainText(at(response, 'status')),
  refusalIn: (response) =>
    itemsOf(at(response, 'output'))
      .flatMap((item) => itemsOf(at(item, 'content')))
      .map((part) => at(part, 'refusal'))
      .find(Boolean) ?? null,
};

export const ANTHROPIC_MESSAGES: Api = {
  open: (settings, model) => createAnthropic(settings)(model),
  options: { anthropic: { structuredOutputMode: 'outputFormat' } },
};

export const BEDROCK_CONVERSE: Api = {
  open: (settings, model) => createAmazonBedrock(settings)(model),
  rejectsFileNames: true,
};

export const VERTEX_GENERATE_CONTENT: Api = {
  // The name tells the library that the host is Vertex AI, which takes other fields than the Gemini API.
  open: (settings, model) => createGoogleGenerativeAI({ ...settings, name: 'google.vertex.chat' })(model),
  hasJsonMode: true,
};

/** Converts a tool call's arguments to a string. Some compatible servers send them as an object, or omit them. */
function withTextArguments(call: JsonValue): JsonValue {
  if (!isJsonObject(call) || !isJsonObject(call.function)) return call;
  return { ...call, function: { ...call.function, arguments: plainText(call.function.arguments ?? {}) } };
}

function itemsOf(value: JsonValue | undefined): readonly JsonValue[] {
  return isJsonList(value) ? value : [];
}

function at(value: JsonValue, ...path: readonly (string | number)[]): JsonValue {
  return path.reduce<JsonValue>((part, step) => {
    if (typeof step === 'number') return itemsOf(part)[step] ?? null;
    return isJsonObject(part) ? (part[step] ?? null) : null;
  }, value);
}
