/** The provider `azureOpenAi`: a deployment behind Azure's v1 API, with a key or a token of Microsoft Entra ID (spec 34 §6.7). */
import { type Input, input } from '../../input.js';
import { httpUrl } from '../../network/guarded-network.js';
import { readAuthentication } from '../../outbound/rest-authentication.js';
import { positiveInteger } from '../agent-inputs.js';
import { CHAT_COMPLETIONS } from './apis.js';
import {
  asForRest,
  type Authorizer,
  keyIn,
  type LanguageModel,
  readTimeouts,
  SAMPLING,
  withPath,
} from './language-model.js';

const PUBLIC_SCOPE = 'https://cognitiveservices.azure.com/.default';
/** The token scopes of Azure's national clouds, by the host of their login authority. */
const SCOPES = new Map([
  ['login.microsoftonline.us', 'https://cognitiveservices.azure.us/.default'],
  ['login.chinacloudapi.cn', 'https://cognitiveservices.azure.cn/.default'],
  ['login.partner.microsoftonline.cn', 'https://cognitiveservices.azure.cn/.default'],
]);

export const AZURE_RESOURCE = {
  endpoint: input.text,
  authentication: input.variants('type', {
    apiKey: { apiKey: input.text },
    clientCredentials: {
      clientId: input.text,
      clientSecret: input.text,
      tenantId: input.text,
      authorityHost: input.optional(input.text, 'https://login.microsoftonline.com'),
    },
  }),
};

const readSettings = input.object({
  ...AZURE_RESOURCE,
  timeouts: readTimeouts,
  model: input.object({
    deploymentName: input.text,
    parameters: input.object({ ...SAMPLING, maxTokens: input.optional(positiveInteger) }),
  }),
});

type Resource = Pick<ReturnType<typeof readSettings>, 'endpoint' | 'authentication'>;

export const readAzureOpenAi: Input<LanguageModel> = (value, path) => {
  const settings = readSettings(value, path);
  const { maxTokens, ...parameters } = settings.model.parameters;
  return {
    ...azureHost(settings),
    api: CHAT_COMPLETIONS,
    model: settings.model.deploymentName,
    timeoutMs: settings.timeouts.timeout,
    parameters,
    bodyProperties: { max_completion_tokens: maxTokens },
  };
};

export function azureHost({
  endpoint,
  authentication,
}: Resource): Pick<LanguageModel, 'baseUrl' | 'authorize'> {
  // The endpoint is reduced to the v1 base URL, because users may paste a deployment's URL from the portal, which has an older
  // API's path and version.
  const baseUrl = withPath(
    httpUrl(endpoint.trim()),
    (path) => `${path.replace(/\/openai(\/(v1|deployments|responses)\b.*)?$/, '')}/openai/v1`,
  );
  baseUrl.searchParams.delete('api-version');
  return { baseUrl, authorize: authorizerOf(authentication) };
}

function authorizerOf(authentication: Resource['authentication']): Authorizer {
  if (authentication.type === 'apiKey') return keyIn('api-key', authentication.apiKey);
  const { clientId, clientSecret, tenantId, authorityHost } = authentication;
  const authority = httpUrl(authorityHost.trim().replace(/^(?!https?:)/i, 'https://'));
  const tenant = encodeURIComponent(tenantId.trim());
  const client = {
    type: 'oauth-client-credentials-flow',
    oauthTokenEndpoint: withPath(authority, (path) => `${path}/${tenant}/oauth2/v2.0/token`).href,
    clientId,
    clientSecret,
    clientAuthentication: 'credentialsBody',
    scopes: SCOPES.get(authority.hostname) ?? PUBLIC_SCOPE,
  };
  return asForRest(readAuthentication(client, 'authentication'));
}
