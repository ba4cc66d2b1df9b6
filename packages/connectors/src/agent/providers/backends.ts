/**
 * Reads the provider settings of the Camunda 8.10 templates, where `backend` says who hosts the model (spec 34 §6.6). Grevy does
 * not know every setting of these templates, so it rejects an unknown setting instead of ignoring it.
 */
import type { JsonValue } from '@grevy/client';
import { ConnectorInputError } from '../../errors.js';
import { type Input, input } from '../../input.js';
import { childrenOf, isJsonObject } from '../../json.js';
import { OAUTH_CLIENT, oauthClientOf } from '../../mcp/oauth-client.js';
import { positiveInteger } from '../agent-inputs.js';
import { ANTHROPIC_ENDPOINT, ANTHROPIC_MODEL, anthropicAt, anthropicKey } from './anthropic.js';
import { CHAT_COMPLETIONS, RESPONSES } from './apis.js';
import { AZURE_RESOURCE, azureHost } from './azure.js';
import { readBedrock, readBedrockSettings } from './bedrock.js';
import {
  asForRest,
  type Authorizer,
  bearer,
  entries,
  type LanguageModel,
  optionalText,
  readTimeouts,
  SAMPLING,
} from './language-model.js';
import { accountHeaders, OPENAI_ACCOUNT, OPENAI_ENDPOINT, openAiBaseUrl } from './openai.js';

/** The value by which an element template leaves a setting at the language model's default. */
const MODEL_DEFAULT = 'modelDefault';

const ADDITIONS = { headers: entries, queryParameters: entries, bodyProperties: entries };
const tokens = input.optional(positiveInteger);

const readCustom = input.object({
  ...ADDITIONS,
  endpoint: input.text,
  authentication: input.optional(
    input.variants('type', {
      none: {},
      apiKey: { apiKey: input.text },
      'oauth-client-credentials-flow': OAUTH_CLIENT,
    }),
    { type: 'none' },
  ),
});

const readOpenAiSettings = input.object({
  api: input.object({
    type: input.optional(input.choice('responses', 'completions'), 'responses'),
    responses: input.object({ ...SAMPLING, effort: optionalText, maxOutputTokens: tokens }),
    completions: input.object({ ...SAMPLING, effort: optionalText, maxCompletionTokens: tokens }),
  }),
  backend: input.variants('type', {
    'openai-api': {
      openai: input.object({
        ...OPENAI_ACCOUNT,
        ...ADDITIONS,
        endpoint: input.optional(input.text, OPENAI_ENDPOINT),
      }),
    },
    foundry: { foundry: input.object({ ...AZURE_RESOURCE, ...ADDITIONS }) },
    custom: { custom: readCustom },
  }),
  timeouts: readTimeouts,
  model: input.object({ model: input.text }),
});

const readAnthropicSettings = input.object({
  ...ANTHROPIC_MODEL,
  backend: input.variants('type', {
    'anthropic-api': {
      anthropic: input.object({
        ...ADDITIONS,
        apiKey: input.text,
        endpoint: input.optional(input.text, ANTHROPIC_ENDPOINT),
      }),
    },
    custom: { custom: readCustom },
  }),
});

type OpenAiSettings = ReturnType<typeof readOpenAiSettings>;
type Additions = Required<Pick<LanguageModel, keyof typeof ADDITIONS>>;

export const readOpenAiBackend: Input<LanguageModel> = (value, path) => {
  const { api, backend, timeouts, model } = complete(readOpenAiSettings, value, path);
  const host = openAiHost(backend);
  const { temperature, topP, effort: given } = api[api.type];
  const effort = given === MODEL_DEFAULT ? undefined : given;
  const properties =
    api.type === 'responses'
      ? { max_output_tokens: api.responses.maxOutputTokens, ...(effort && { reasoning: { effort } }) }
      : { max_completion_tokens: api.completions.maxCompletionTokens, reasoning_effort: effort };
  return {
    ...host,
    api: api.type === 'responses' ? RESPONSES : CHAT_COMPLETIONS,
    model: model.model,
    timeoutMs: timeouts.timeout,
    parameters: { temperature, topP },
    bodyProperties: { ...properties, ...host.bodyProperties },
  };
};

export const readAnthropicBackend: Input<LanguageModel> = (value, path) => {
  const settings = complete(readAnthropicSettings, value, path);
  const { backend } = settings;
  const [host, authorize] =
    backend.type === 'custom'
      ? [backend.custom, customAuthorizer(backend.custom, anthropicKey)]
      : [backend.anthropic, anthropicKey(backend.anthropic.apiKey)];
  return { ...anthropicAt(host.endpoint, authorize, settings), ...additionsOf(host) };
};

export const readBedrockConverse: Input<LanguageModel> = (value, path) => {
  complete(readBedrockSettings, value, path);
  return readBedrock(value, path);
};

function openAiHost(
  backend: OpenAiSettings['backend'],
): Additions & Pick<LanguageModel, 'baseUrl' | 'authorize'> {
  switch (backend.type) {
    case 'openai-api': {
      const { openai } = backend;
      return {
        ...additionsOf(openai),
        headers: { ...accountHeaders(openai), ...openai.headers },
        baseUrl: openAiBaseUrl(openai.endpoint),
        authorize: bearer(openai.apiKey),
      };
    }
    case 'foundry':
      return { ...additionsOf(backend.foundry), ...azureHost(backend.foundry) };
    case 'custom':
      return {
        ...additionsOf(backend.custom),
        baseUrl: openAiBaseUrl(backend.custom.endpoint),
        authorize: customAuthorizer(backend.custom, bearer),
      };
  }
}

function additionsOf({ headers, queryParameters, bodyProperties }: Additions): Additions {
  return { headers, queryParameters, bodyProperties };
}

function customAuthorizer(
  { authentication }: ReturnType<typeof readCustom>,
  withKey: (key: string) => Authorizer,
): Authorizer {
  if (authentication.type === 'none') return bearer(undefined);
  return authentication.type === 'apiKey'
    ? withKey(authentication.apiKey)
    : asForRest(oauthClientOf(authentication));
}

/**
 * Reads the settings, and checks that `read` has used all of them.
 * @throws ConnectorInputError that names each setting which has a value but is unknown to `read`
 */
function complete<T>(read: Input<T>, value: JsonValue, path: string): T {
  const settings = read(value, path);
  const unread = unreadIn(value, settings, path);
  if (unread.length === 0) return settings;
  throw new ConnectorInputError(
    `Grevy's AI agent does not support ${unread.map((name) => `the input '${name}'`).join(', ')}. Leave the field empty, or at its default.`,
  );
}

function unreadIn(given: JsonValue, read: unknown, path: string): readonly string[] {
  if (isJsonObject(given)) {
    const fields = isJsonObject(read) ? read : {};
    return childrenOf(given).flatMap(([name, item]) => unreadIn(item, fields[name], `${path}.${name}`));
  }
  const isUnset = [null, '', false, 'false', MODEL_DEFAULT].some((unset) => unset === given);
  return read !== undefined || isUnset ? [] : [path];
}
