/** The input `provider`: its `type` says which of its other fields holds the settings (spec 34 §6.1). */
import { ConnectorInputError } from '../../errors.js';
import { type Input, input } from '../../input.js';
import { readAnthropic } from './anthropic.js';
import type { LanguageModel } from './language-model.js';
import { readOpenAi, readOpenAiCompatible } from './openai.js';

const PROVIDERS = new Map([
  ['openai', readOpenAi],
  ['openaiCompatible', readOpenAiCompatible],
  ['anthropic', readAnthropic],
]);

export const PROVIDER_CREDENTIALS = ['provider.*.authentication.apiKey'];

export const readProvider: Input<LanguageModel> = (value, path) => {
  const { type } = input.object({ type: input.text })(value, path);
  const read = PROVIDERS.get(type);
  if (read !== undefined) return read(input.context(value, path)[type] ?? null, `${path}.${type}`);
  throw new ConnectorInputError(
    `Grevy's AI agent does not have the provider '${type}'. It has ${[...PROVIDERS.keys()].join(', ')}. ` +
      'Use openaiCompatible if the provider has a chat completions API.',
  );
};
