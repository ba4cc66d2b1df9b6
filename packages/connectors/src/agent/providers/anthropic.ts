/** The provider `anthropic`, which has the Messages API (spec 34 §6.7). */
import { type Input, input } from '../../input.js';
import { DEFAULT_ANTHROPIC_MAX_TOKENS } from '../../limits.js';
import { httpUrl } from '../../network/guarded-network.js';
import { positiveInteger } from '../agent-inputs.js';
import { ANTHROPIC_MESSAGES } from './apis.js';
import {
  type Authorizer,
  keyIn,
  type LanguageModel,
  readTimeouts,
  SAMPLING,
  withPath,
} from './language-model.js';

export const ANTHROPIC_ENDPOINT = 'https://api.anthropic.com';

export const ANTHROPIC_MODEL = {
  timeouts: readTimeouts,
  model: input.object({
    model: input.text,
    parameters: input.object({
      ...SAMPLING,
      maxTokens: input.optional(positiveInteger, DEFAULT_ANTHROPIC_MAX_TOKENS),
      topK: input.optional(input.number),
    }),
  }),
};

const readSettings = input.object({
  ...ANTHROPIC_MODEL,
  endpoint: input.optional(input.text, ANTHROPIC_ENDPOINT),
  authentication: input.object({ apiKey: input.text }),
});

export const readAnthropic: Input<LanguageModel> = (value, path) => {
  const settings = readSettings(value, path);
  return anthropicAt(settings.endpoint, anthropicKey(settings.authentication.apiKey), settings);
};

export function anthropicKey(key: string): Authorizer {
  return keyIn('x-api-key', key);
}

export function anthropicAt(
  endpoint: string,
  authorize: Authorizer,
  { model, timeouts }: Pick<ReturnType<typeof readSettings>, 'model' | 'timeouts'>,
): LanguageModel {
  const baseUrl = withPath(
    httpUrl(endpoint.trim()),
    (path) => `${path.replace(/\/v1(\/messages)?$/, '')}/v1`,
  );
  return { api: ANTHROPIC_MESSAGES, baseUrl, timeoutMs: timeouts.timeout, authorize, ...model };
}
