/** The providers `openai` and `openaiCompatible`, which have chat completions (spec 34 §6.7). */
import { type Input, input } from '../../input.js';
import { httpUrl } from '../../network/guarded-network.js';
import { positiveInteger } from '../agent-inputs.js';
import { CHAT_COMPLETIONS } from './apis.js';
import {
  bearer,
  entries,
  type LanguageModel,
  optionalText,
  readTimeouts,
  SAMPLING,
  withPath,
} from './language-model.js';

export const OPENAI_ENDPOINT = 'https://api.openai.com/v1';

export const OPENAI_ACCOUNT = { apiKey: input.text, organizationId: optionalText, projectId: optionalText };

const COMMON_SETTINGS = {
  headers: entries,
  queryParameters: entries,
  timeouts: readTimeouts,
  model: input.object({
    model: input.text,
    parameters: input.object({
      ...SAMPLING,
      maxTokens: input.optional(positiveInteger),
      maxCompletionTokens: input.optional(positiveInteger),
      customParameters: entries,
    }),
  }),
};
const readOpenAiSettings = input.object({
  ...COMMON_SETTINGS,
  endpoint: input.optional(input.text, OPENAI_ENDPOINT),
  authentication: input.object(OPENAI_ACCOUNT),
});
const readCompatibleSettings = input.object({
  ...COMMON_SETTINGS,
  endpoint: input.text,
  authentication: input.object({ apiKey: optionalText }),
});

export const readOpenAi: Input<LanguageModel> = (value, path) => {
  const settings = readOpenAiSettings(value, path);
  const headers = { ...accountHeaders(settings.authentication), ...settings.headers };
  // OpenAI's reasoning models reject `max_tokens`, so use `max_completion_tokens`. The provider for compatible servers keeps
  // `max_tokens`, because many of them know only that name.
  return chatCompletions({ ...settings, headers }, 'max_completion_tokens');
};

export const readOpenAiCompatible: Input<LanguageModel> = (value, path) =>
  chatCompletions(readCompatibleSettings(value, path), 'max_tokens');

export function accountHeaders(account: ReturnType<typeof readOpenAiSettings>['authentication']) {
  return {
    'OpenAI-Organization': account.organizationId ?? null,
    'OpenAI-Project': account.projectId ?? null,
  };
}

/** Returns the API's base URL. It removes the operation's path, because users also paste the whole URL. */
export function openAiBaseUrl(endpoint: string): URL {
  return withPath(httpUrl(endpoint.trim()), (path) => path.replace(/\/(chat\/completions|responses)$/, ''));
}

function chatCompletions(
  settings: ReturnType<typeof readCompatibleSettings>,
  maxTokensField: string,
): LanguageModel {
  const { maxTokens, maxCompletionTokens, customParameters, ...parameters } = settings.model.parameters;
  return {
    api: CHAT_COMPLETIONS,
    baseUrl: openAiBaseUrl(settings.endpoint),
    model: settings.model.model,
    timeoutMs: settings.timeouts.timeout,
    parameters,
    authorize: bearer(settings.authentication.apiKey),
    headers: settings.headers,
    queryParameters: settings.queryParameters,
    bodyProperties: {
      [maxCompletionTokens === undefined ? maxTokensField : 'max_completion_tokens']:
        maxCompletionTokens ?? maxTokens,
      ...customParameters,
    },
  };
}
