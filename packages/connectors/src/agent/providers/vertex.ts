/** The provider `google-vertex-ai`: Gemini on Vertex AI, with a service account or the installation's credentials (spec 34 §6.7). */
import { type Input, input } from '../../input.js';
import { positiveInteger } from '../agent-inputs.js';
import { chosenEndpoint } from './ambient-credentials.js';
import { VERTEX_GENERATE_CONTENT } from './apis.js';
import { defaultGoogleToken, readServiceAccount, serviceAccountToken } from './google-tokens.js';
import {
  type LanguageModel,
  optionalText,
  readTimeouts,
  SAMPLING,
  setHeaders,
  textLike,
  withPath,
} from './language-model.js';

/** The hosts of special regions. For any other region, the region's name is a prefix of the host. */
const HOSTS = new Map([
  ['global', 'aiplatform.googleapis.com'],
  ['eu', 'aiplatform.eu.rep.googleapis.com'],
  ['us', 'aiplatform.us.rep.googleapis.com'],
]);

const readSettings = input.object({
  projectId: textLike(/^\w[\w.:-]*$/, 'the id of a Google Cloud project'),
  region: textLike(/^[a-z]+(-[a-z]+\d+)?$/, 'a region of Google Cloud, such as europe-west4, or global'),
  endpoint: optionalText,
  authentication: input.variants('type', {
    serviceAccountCredentials: { jsonKey: readServiceAccount },
    applicationDefaultCredentials: {},
  }),
  timeouts: readTimeouts,
  model: input.object({
    model: textLike(/^\w[\w.@-]*$/, 'the id of a model, such as gemini-2.5-flash'),
    parameters: input.object({
      ...SAMPLING,
      maxOutputTokens: input.optional(positiveInteger),
      topK: input.optional(input.number),
    }),
  }),
});

export const readVertex: Input<LanguageModel> = (value, path) => {
  const { projectId, region, endpoint, authentication, timeouts, model } = readSettings(value, path);
  const { maxOutputTokens: maxTokens, ...parameters } = model.parameters;
  const host = chosenEndpoint({
    given: endpoint?.trim().replace(/^(?!https?:)/i, 'https://'),
    inputName: `${path}.endpoint`,
    variable: 'GOOGLE_VERTEX_BASE_URL',
    standard: `https://${HOSTS.get(region) ?? `${region}-aiplatform.googleapis.com`}`,
    isAmbient: authentication.type === 'applicationDefaultCredentials',
  });
  const publisher = `/v1/projects/${projectId}/locations/${region}/publishers/google`;
  return {
    api: VERTEX_GENERATE_CONTENT,
    baseUrl: withPath(host, (base) => base.replace(/\/v1$/, '') + publisher),
    model: model.model,
    timeoutMs: timeouts.timeout,
    parameters: { ...parameters, maxTokens },
    async authorize(request, { network, mask }) {
      const token = await (authentication.type === 'serviceAccountCredentials'
        ? serviceAccountToken(authentication.jsonKey, network)
        : defaultGoogleToken(network));
      mask.add(token.accessToken);
      setHeaders(request, {
        Authorization: `Bearer ${token.accessToken}`,
        'x-goog-user-project': token.quotaProject ?? null,
      });
      return token.forget;
    },
  };
};
