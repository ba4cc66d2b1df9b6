/** Translates the agent's messages into the format of the language model library, and translates the library's response back. */
import type {
  LanguageModelV4CallOptions,
  LanguageModelV4Content,
  LanguageModelV4FilePart,
  LanguageModelV4Message,
  LanguageModelV4ReasoningPart,
  LanguageModelV4TextPart,
  LanguageModelV4ToolCall,
  LanguageModelV4ToolCallPart,
  SharedV4ProviderOptions,
} from '@ai-sdk/provider';
import type { JsonObject, JsonValue } from '@grevy/client';
import { markUntrusted } from '../../gateway/untrusted-documents.js';
import { isJsonList, isJsonObject, jsonText, parseJson, plainText } from '../../json.js';
import type { AgentData } from '../agent-inputs.js';
import type { Part, PromptMessage } from '../attachments.js';
import type { AssistantMessage, ToolCall } from '../messages.js';
import type { Tool } from '../tool.js';
import { type Api, CHAT_METADATA } from './apis.js';
import type { LanguageModel } from './language-model.js';
import { marked, unmarked } from './large-integers.js';

export interface Prompt {
  readonly messages: readonly PromptMessage[];
  readonly tools: readonly Tool[];
  readonly format: AgentData['response']['format'];
}

export function callOptionsOf(
  { api, parameters }: LanguageModel,
  prompt: Prompt,
): LanguageModelV4CallOptions {
  const { maxTokens, temperature, topP, topK } = parameters;
  const { type, schema, schemaName: name } = prompt.format;
  const tools = prompt.tools.map(({ name, description, inputSchema }) => ({
    type: 'function' as const,
    name,
    description,
    inputSchema: marked(inputSchema),
    ...(api.isStrictByDefault === true && { strict: false }),
  }));
  const asksForJson = type === 'json' && (schema !== undefined || api.hasJsonMode === true);
  return {
    prompt: messagesOf(prompt.messages, api),
    ...(tools.length > 0 && { tools }),
    ...(asksForJson && { responseFormat: { type, ...(schema && { name, schema: marked(schema) }) } }),
    ...(maxTokens !== undefined && { maxOutputTokens: maxTokens }),
    ...(temperature !== undefined && { temperature }),
    ...(topP !== undefined && { topP }),
    ...(topK !== undefined && { topK }),
    ...(api.options && { providerOptions: api.options }),
  };
}

function messagesOf(messages: readonly PromptMessage[], api: Api): LanguageModelV4Message[] {
  const calls = messages.flatMap((message) => (message.role === 'assistant' ? message.toolCalls : []));
  const toolNames = new Map(calls.map(({ id, name }) => [id, name]));
  const translated: LanguageModelV4Message[] = [];
  for (const message of messages) {
    if (message.role === 'system') translated.push({ role: 'system', content: message.text });
    else if (message.role === 'user')
      translated.push({ role: 'user', content: message.parts.map((part) => partOf(part, api)) });
    else if (message.role === 'assistant') {
      const text = message.text.trim() === '' ? [] : [{ type: 'text' as const, text: message.text }];
      const content = [...reasoningOf(message), ...text, ...message.toolCalls.map(toolCallPartOf)];
      if (content.length > 0) translated.push({ role: 'assistant', content });
    } else {
      const { toolCallId, text: value, isError } = message;
      const output = { type: isError === true ? 'error-text' : 'text', value } as const;
      const toolName = toolNames.get(toolCallId) ?? '';
      const result = { type: 'tool-result', toolCallId, toolName, output } as const;
      // Gemini wants the results of all calls of an answer in one message.
      const last = translated.at(-1);
      if (last?.role === 'tool') last.content.push(result);
      else translated.push({ role: 'tool', content: [result] });
    }
  }
  return translated;
}

function partOf(part: Part, api: Api): LanguageModelV4TextPart | LanguageModelV4FilePart {
  if (part.kind === 'text') return { type: 'text', text: part.text };
  const { mediaType, base64, fileName: filename } = part;
  const data = { type: 'data', data: base64 } as const;
  return { type: 'file', mediaType, data, ...(api.rejectsFileNames !== true && { filename }) };
}

/** Returns a message's stored reasoning. Anthropic's reasoning may also be stored as `thinking`, in the format of its API. */
function reasoningOf({ providerFields = {} }: AssistantMessage): LanguageModelV4ReasoningPart[] {
  const { reasoning, thinking, reasoning_content: plain } = providerFields;
  const parts = [
    ...objectsIn(reasoning),
    ...objectsIn(thinking).map(({ thinking: text, signature, data: redactedData }) => ({
      text,
      options: { anthropic: { signature, redactedData } },
    })),
    ...(plain === undefined ? [] : [{ text: plain, options: {} }]),
  ];
  return parts.map(({ text, options }) => ({
    type: 'reasoning',
    text: plainText(text ?? ''),
    providerOptions: optionsOf(options),
  }));
}

function toolCallPartOf(call: ToolCall): LanguageModelV4ToolCallPart {
  const { options, ...chatFields } = call.providerFields ?? {};
  return {
    type: 'tool-call',
    toolCallId: call.id,
    toolName: call.name,
    // Invalid arguments are replaced, because providers reject the whole request if an earlier call's arguments are not an
    // object.
    input: isJsonObject(call.arguments) ? marked(call.arguments) : {},
    providerOptions: optionsOf(options ?? { [CHAT_METADATA]: chatFields }),
  };
}

function objectsIn(value: JsonValue | undefined): readonly JsonObject[] {
  return isJsonList(value) ? value.filter(isJsonObject) : [];
}

/** Casts stored provider options. That is safe, because the library wrote them and validates them when it reads them. */
function optionsOf(stored: unknown): SharedV4ProviderOptions {
  return marked(stored ?? {}) as SharedV4ProviderOptions;
}

/** Converts the library's answer to a message. The ids of its tool calls may be empty or duplicated. */
export function assistantMessageOf(content: readonly LanguageModelV4Content[]): AssistantMessage {
  const text = content.map((part) => (part.type === 'text' ? unmarked(part.text) : '')).join('');
  const toolCalls = content
    .filter((part) => part.type === 'tool-call')
    .filter(({ providerExecuted }) => providerExecuted !== true)
    .map(toolCallOf);
  // Reasoning is kept only for a message with tool calls, because providers need it back only while those calls are being
  // answered.
  const reasoning = toolCalls.length === 0 ? [] : content.filter((part) => part.type === 'reasoning');
  if (reasoning.length === 0) return { role: 'assistant', text, toolCalls };
  const providerFields = reasoning.some(({ providerMetadata }) => providerMetadata !== undefined)
    ? { reasoning: reasoning.map((part) => ({ text: part.text, options: stored(part.providerMetadata) })) }
    : { reasoning_content: reasoning.map((part) => part.text).join('') };
  return { role: 'assistant', text, toolCalls, providerFields };
}

function toolCallOf({ toolCallId, toolName, input, providerMetadata }: LanguageModelV4ToolCall): ToolCall {
  const signature = providerMetadata?.[CHAT_METADATA]?.thoughtSignature;
  return {
    id: toolCallId,
    name: toolName,
    arguments: input.trim() === '' ? {} : markUntrusted(jsonOrText(unmarked(input)) ?? {}),
    providerFields:
      typeof signature === 'string'
        ? { extra_content: { google: { thought_signature: signature } } }
        : providerMetadata && { options: stored(providerMetadata) },
  };
}

function stored(metadata: unknown): JsonValue {
  return parseJson(jsonText(metadata));
}

export function jsonOrText(text: string): JsonValue {
  try {
    return parseJson(text);
  } catch {
    return text;
  }
}
