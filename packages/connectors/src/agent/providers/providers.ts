/** The input `provider`: its `type` says which of its other fields holds the settings (spec 34 §6.7). */
import { ConnectorInputError } from '../../errors.js';
import { type Input, input } from '../../input.js';
import { readAnthropic } from './anthropic.js';
import { readAzureOpenAi } from './azure.js';
import { readAnthropicBackend, readBedrockConverse, readOpenAiBackend } from './backends.js';
import { readBedrock } from './bedrock.js';
import type { LanguageModel } from './language-model.js';
import { readOpenAi, readOpenAiCompatible } from './openai.js';
import { readVertex } from './vertex.js';

const FIELDS = new Map([['google-vertex-ai', 'googleVertexAi']]);

export const PROVIDER_CREDENTIALS = [
  ...['apiKey', 'secretKey', 'clientSecret', 'jsonKey'].map((name) => `provider.*.authentication.${name}`),
  ...['apiKey', 'authentication.apiKey', 'authentication.clientSecret'].map(
    (name) => `provider.*.backend.*.${name}`,
  ),
];

export const readProvider = oneOf({
  openai: readOpenAi,
  openaiCompatible: readOpenAiCompatible,
  anthropic: readAnthropic,
  bedrock: readBedrock,
  azureOpenAi: readAzureOpenAi,
  'google-vertex-ai': readVertex,
});

/** Reads the input `provider` for version 2 of the AI agent's job types. */
export const readProviderWithBackend = oneOf({
  openai: readOpenAiBackend,
  anthropic: readAnthropicBackend,
  bedrock: readBedrockConverse,
});

function oneOf(readers: Readonly<Record<string, Input<LanguageModel>>>): Input<LanguageModel> {
  const providers = new Map(Object.entries(readers));
  return (value, path) => {
    const { type } = input.object({ type: input.text })(value, path);
    const read = providers.get(type);
    const field = FIELDS.get(type) ?? type;
    if (read !== undefined) return read(input.context(value, path)[field] ?? null, `${path}.${field}`);
    throw new ConnectorInputError(
      `Grevy's AI agent does not have the provider '${type}' for this job type. It has ${[...providers.keys()].join(', ')}. ` +
        "Many other providers have an endpoint that is compatible with OpenAI's.",
    );
  };
}
