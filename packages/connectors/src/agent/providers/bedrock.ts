/** The provider `bedrock`: the Converse API, with an API key or a signature (spec 34 §6.7). */
import { type Input, input } from '../../input.js';
import type { RestRequest } from '../../outbound/rest-request.js';
import { positiveInteger } from '../agent-inputs.js';
import { chosenEndpoint } from './ambient-credentials.js';
import { BEDROCK_CONVERSE } from './apis.js';
import { type AwsCredentials, defaultAwsCredentials } from './aws-credentials.js';
import {
  type Authorizer,
  bearer,
  type LanguageModel,
  optionalText,
  readTimeouts,
  SAMPLING,
  textLike,
} from './language-model.js';
import { AwsV4Signer } from './libraries.js';

/**
 * The domains of AWS partitions such as China, which do not use `amazonaws.com`, keyed by the first part of the region's name.
 */
const DOMAINS = new Map([
  ['cn', 'amazonaws.com.cn'],
  ['eusc', 'amazonaws.eu'],
]);

export const readBedrockSettings = input.object({
  // The format is checked because the region becomes a part of the host. With a "region" such as s3, the host could be a
  // stranger's bucket.
  region: textLike(/^[a-z]{2,4}(-[a-z]+)+-\d+$/, 'a region of AWS, such as eu-central-1'),
  endpoint: optionalText,
  authentication: input.variants('type', {
    credentials: { accessKey: input.text, secretKey: input.text },
    apiKey: { apiKey: input.text },
    defaultCredentialsChain: {},
  }),
  timeouts: readTimeouts,
  model: input.object({
    model: input.text,
    parameters: input.object({ ...SAMPLING, maxTokens: input.optional(positiveInteger) }),
  }),
});

export const readBedrock: Input<LanguageModel> = (value, path) => {
  const settings = readBedrockSettings(value, path);
  const { region, endpoint, authentication, timeouts, model } = settings;
  const baseUrl = chosenEndpoint({
    given: endpoint,
    inputName: `${path}.endpoint`,
    variable: 'AWS_ENDPOINT_URL_BEDROCK_RUNTIME',
    standard: `https://bedrock-runtime.${region}.${DOMAINS.get(region.replace(/-.*/, '')) ?? 'amazonaws.com'}`,
    isAmbient: authentication.type === 'defaultCredentialsChain',
  });
  const authorize = authorizerOf(settings);
  return { api: BEDROCK_CONVERSE, baseUrl, timeoutMs: timeouts.timeout, authorize, ...model };
};

function authorizerOf({ authentication, region }: ReturnType<typeof readBedrockSettings>): Authorizer {
  switch (authentication.type) {
    case 'apiKey':
      return bearer(authentication.apiKey);
    case 'credentials':
      return async (request, _context, body) => {
        const { accessKey, secretKey } = authentication;
        await sign(request, body, region, {
          accessKeyId: accessKey.trim(),
          secretAccessKey: secretKey.trim(),
        });
        return undefined;
      };
    case 'defaultCredentialsChain':
      return async (request, context, body) => {
        const { credentials, forget } = await defaultAwsCredentials(region, context);
        await sign(request, body, region, credentials);
        return forget;
      };
  }
}

async function sign(request: RestRequest, body: string, region: string, keys: AwsCredentials): Promise<void> {
  const { accessKeyId, secretAccessKey, sessionToken } = keys;
  const { headers } = await new AwsV4Signer({
    url: request.url.href,
    method: 'POST',
    headers: request.headers,
    body,
    service: 'bedrock',
    region,
    accessKeyId,
    secretAccessKey,
    ...(sessionToken !== undefined && { sessionToken }),
  }).sign();
  for (const [name, value] of headers) request.setHeader(name, value);
}
