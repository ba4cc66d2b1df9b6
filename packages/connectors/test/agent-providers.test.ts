// How the agent signs in at each provider, and what it makes of their answers (spec 34 §6.7, §6.9). All of them are on loopback.
import { createHash, createHmac, generateKeyPairSync } from 'node:crypto';
import dns from 'node:dns/promises';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startTarget } from '@grevy/test-support/network/loopback-target';
import { decodeProtectedHeader, jwtVerify } from 'jose';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { AGENT_TASK, AGENT_TASK_PREVIEW, AGENT_TASK_WITH_BACKEND } from '../src/agent/agent-task.js';
import { defaultAwsCredentials } from '../src/agent/providers/aws-credentials.js';
import { readServiceAccount, serviceAccountToken } from '../src/agent/providers/google-tokens.js';
import { readProvider } from '../src/agent/providers/providers.js';
import { testConnector } from '../src/testing/index.js';
import { calls, says, startLanguageModel } from './agent-models.js';
import { forgetTokensAfterEachTest } from './fresh-tokens.js';
import { httpResponse, mockContext } from './outbound-mocks.js';
import {
  anthropicMessage,
  converse,
  gemini,
  openAiResponse,
  outputMessage,
  outputText,
} from './provider-answers.js';

const TOKEN = 'token-5c1d9e7a3b';
const directory = mkdtempSync(join(tmpdir(), 'grevy-providers-'));
const logLines: string[] = [];
const write = (line: string) => void logLines.push(line);

let model: Awaited<ReturnType<typeof startLanguageModel>>;
let authority: Awaited<ReturnType<typeof startTarget>>;

forgetTokensAfterEachTest();
beforeAll(async () => {
  // Not even a fault may lead to a provider or to a metadata server.
  vi.spyOn(dns, 'lookup').mockRejectedValue(new Error('The tests resolve no name.'));
  syncBuiltinESMExports();
  model = await startLanguageModel();
  authority = await startTarget(() => ({ access_token: TOKEN, token_type: 'Bearer', expires_in: 3599 }));
});
afterEach(() => {
  vi.unstubAllEnvs().useRealTimers();
  logLines.length = 0;
  authority.requests.length = 0;
});
afterAll(async () => {
  dns.lookup.mockRestore();
  syncBuiltinESMExports();
  rmSync(directory, { recursive: true });
  await Promise.all([model.close(), authority.close()]);
});

const ask = (provider: object, { data = {}, connector = AGENT_TASK, ...job } = {}) =>
  testConnector(connector, {
    inputs: { provider, data: { userPrompt: { prompt: 'Is it warm?' }, ...data } },
    allow: ['127.0.0.1'],
    log: { debug: write, info: write, warn: write, error: write },
    ...job,
  });
const askWithBackend = (provider: object) => ask(provider, { connector: AGENT_TASK_WITH_BACKEND });
const textOf = (report) => report.variables.agent?.responseText ?? report.errorMessage;
const formOf = ({ body }) => Object.fromEntries(new URLSearchParams(body.toString()));
const fileWith = (name: string, content: string) => {
  writeFileSync(join(directory, name), content);
  return join(directory, name);
};

const provider = (type: string, settings: object, field = type) => ({
  type,
  [field]: { endpoint: model.url, model: { model: 'small' }, ...settings },
});
const compatible = () => provider('openaiCompatible', {});
const anthropic = (more = {}) => provider('anthropic', { authentication: { apiKey: 'key-1' }, ...more });
const bedrock = (authentication: object = { type: 'apiKey', apiKey: 'key-1' }, more = {}) =>
  provider('bedrock', { region: 'eu-central-1', authentication, ...more });
const vertex = (authentication: object, more = {}) =>
  provider(
    'google-vertex-ai',
    { projectId: 'shop-1', region: 'europe-west4', authentication, ...more },
    'googleVertexAi',
  );
const openAi = (more = {}, custom = {}) => ({
  type: 'openai',
  openai: {
    backend: { type: 'custom', custom: { endpoint: `${model.url}/v1`, ...custom } },
    model: { model: 'large' },
    ...more,
  },
});

const keys = generateKeyPairSync('rsa', { modulusLength: 2048 });
const keyFile = () =>
  JSON.stringify({
    type: 'service_account',
    client_email: 'agent@shop.test',
    private_key: keys.privateKey.export({ type: 'pkcs8', format: 'pem' }),
    token_uri: `${authority.url}/token`,
  });
const serviceAccount = () => ({
  type: 'serviceAccountCredentials',
  jsonKey: keyFile(),
});

/** Signature Version 4, computed from the request as it has arrived. */
function expectSigned({ method, url, headers, body }, accessKey: string, secret: string) {
  const [, id, scope, names, signature] =
    /Credential=(\w+)\/(\S+), SignedHeaders=(\S+), Signature=(\w+)/.exec(headers.authorization);
  const hash = (data) => createHash('sha256').update(data).digest('hex');
  const lines = names.split(';').map((name) => `${name}:${headers[name]}\n`);
  const path = url.split('/').map(encodeURIComponent).join('/');
  const canonical = [method, path, '', lines.join(''), names, hash(body)].join('\n');
  const signed = ['AWS4-HMAC-SHA256', headers['x-amz-date'], scope, hash(canonical)].join('\n');
  const expected = [...scope.split('/'), signed].reduce(
    (key, part) => createHmac('sha256', key).update(part).digest(),
    `AWS4${secret}`,
  );
  expect([id, scope.split('/')[2], signature]).toEqual([accessKey, 'bedrock', expected.toString('hex')]);
}

describe('Bedrock', () => {
  const chain = { type: 'defaultCredentialsChain' };

  it("signs with the element's keys, whatever the environment has", async () => {
    vi.stubEnv('AWS_BEARER_TOKEN_BEDROCK', 'ambient-1');
    vi.stubEnv('AWS_SESSION_TOKEN', 'ambient-2');
    model.script(converse('end_turn', { text: 'Yes.' }));
    const report = await ask(
      bedrock(
        { type: 'credentials', accessKey: 'AKIA1', secretKey: 'secret-1' },
        { model: { model: 'eu.amazon.nova-lite-v1:0', parameters: { maxTokens: '50', topP: 0.5 } } },
      ),
    );

    expect(textOf(report)).toBe('Yes.');
    expect(model.requests[0].url).toBe('/model/eu.amazon.nova-lite-v1%3A0/converse');
    expectSigned(model.requests[0], 'AKIA1', 'secret-1');
    expect(JSON.stringify(model.requests[0].headers)).not.toContain('ambient');
    expect(model.bodies()[0].inferenceConfig).toEqual({ maxTokens: 50, topP: 0.5 });
  });

  it('sends an API key as a bearer token', async () => {
    model.script(converse('end_turn', { text: 'Yes.' }));
    expect(textOf(await ask(bedrock()))).toBe('Yes.');
    expect(model.requests[0].headers.authorization).toBe('Bearer key-1');
  });

  it("uses the installation's credentials at the installation's endpoint, and masks them", async () => {
    vi.stubEnv('AWS_ACCESS_KEY_ID', 'ASIA2');
    vi.stubEnv('AWS_SECRET_ACCESS_KEY', 'secret-2');
    vi.stubEnv('AWS_SESSION_TOKEN', TOKEN);
    vi.stubEnv('AWS_ENDPOINT_URL_BEDROCK_RUNTIME', model.url);
    model.script(converse('end_turn', { text: TOKEN }));

    expect(textOf(await ask(bedrock(chain, { endpoint: null })))).toBe('***');
    expectSigned(model.requests[0], 'ASIA2', 'secret-2');
    expect(model.requests[0].headers['x-amz-security-token']).toBe(TOKEN);
  });

  it.each([
    ['', 290_000],
    ['1970-01-01T00:02:00Z', 50_000],
  ])('reads credentials with the expiry "%s" again after %i ms', async (expiration, keptMs) => {
    vi.useFakeTimers({ now: 60_000, toFake: ['Date', 'performance'] });
    vi.stubEnv('AWS_ACCESS_KEY_ID', 'id')
      .stubEnv('AWS_SESSION_TOKEN', 'session')
      .stubEnv('AWS_CREDENTIAL_EXPIRATION', expiration);
    const context = mockContext();

    for (const [secret, ms] of Object.entries({ a: 0, b: keptMs - 1, c: 1 })) {
      vi.stubEnv('AWS_SECRET_ACCESS_KEY', secret).advanceTimersByTime(ms);
      await defaultAwsCredentials('eu-west-1', context);
    }

    expect([...context.mask]).toEqual(['a', 'session', 'c']);
  });

  it('assumes a role with a web identity, under the address rule', { tags: 'long' }, async () => {
    const sts = await startTarget((_request, response) =>
      response.end(`<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
        <AccessKeyId>ASIA3</AccessKeyId><SecretAccessKey>secret-3</SecretAccessKey><SessionToken>session-3</SessionToken>
        <Expiration>2999-01-01T00:00:00Z</Expiration></Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>`),
    );
    vi.stubEnv('AWS_WEB_IDENTITY_TOKEN_FILE', fileWith('identity', 'identity-3'));
    vi.stubEnv('AWS_ROLE_ARN', 'arn:aws:iam::123456789012:role/agent');
    vi.stubEnv('AWS_ENDPOINT_URL_STS', sts.url);
    vi.stubEnv('AWS_ENDPOINT_URL_BEDROCK_RUNTIME', model.url);
    model.script(converse('end_turn', { text: 'Yes.' }));
    const settings = bedrock(chain, { region: 'eu-west-1' });
    const denied = await ask(settings, { allow: [`127.0.0.1:${model.port}`] });
    const allowed = await ask(settings);
    await sts.close();

    expect(denied.variables.error.code).toBe('ADDRESS_NOT_ALLOWED');
    expect(textOf(allowed)).toBe('Yes.');
    expect(sts.requests.map(formOf)).toMatchObject([{ WebIdentityToken: 'identity-3' }]);
    expectSigned(model.requests[0], 'ASIA3', 'secret-3');
  });
});

describe('Azure OpenAI', () => {
  const azure = (authentication: object, endpoint = model.url) =>
    provider('azureOpenAi', {
      endpoint,
      authentication,
      model: { deploymentName: 'shop', parameters: { maxTokens: 50 } },
    });

  it.each(['/', '/openai/v1/', '/openai/deployments/shop/chat/completions?api-version=2024-10-21'])(
    'calls the deployment with a key, for the endpoint %s',
    async (path) => {
      model.script(says('Yes.'));
      expect(textOf(await ask(azure({ type: 'apiKey', apiKey: 'key-1' }, model.url + path)))).toBe('Yes.');
      expect(model.requests).toMatchObject([
        { url: '/openai/v1/chat/completions', headers: { 'api-key': 'key-1' } },
      ]);
      expect(model.requests[0].headers.authorization).toBeUndefined();
      expect(model.bodies()[0]).toMatchObject({ model: 'shop', max_completion_tokens: 50 });
    },
  );

  it('keeps the token of a client until it is rejected', { tags: 'long' }, async () => {
    const client = { clientId: 'app', clientSecret: 'secret-4', tenantId: 'tenant-1' };
    const settings = azure({ type: 'clientCredentials', ...client, authorityHost: authority.url });
    model.script(says('Yes.'), (_request, response) => response.writeHead(401).end('Expired'), says('Yes.'));
    const kinds = [await ask(settings), await ask(settings), await ask(settings)].map(({ kind }) => kind);

    expect(kinds).toEqual(['completed', 'failed', 'completed']);
    expect(authority.requests.map(({ url }) => url)).toEqual(Array(2).fill('/tenant-1/oauth2/v2.0/token'));
    expect(formOf(authority.requests[0])).toEqual({
      grant_type: 'client_credentials',
      client_id: 'app',
      client_secret: 'secret-4',
      scope: 'https://cognitiveservices.azure.com/.default',
    });
    expect(model.requests[0].headers.authorization).toBe(`Bearer ${TOKEN}`);
  });
});

describe('Vertex AI', () => {
  const ambient = { type: 'applicationDefaultCredentials' };

  it('exchanges the key of a service account, which is a secret, for a token', async () => {
    model.script(gemini('STOP', { text: 'Yes.' }));
    const settings = vertex(
      { type: 'serviceAccountCredentials', jsonKey: '{{secrets.GOOGLE}}' },
      { model: { model: 'gemini-2.5-flash', parameters: { maxOutputTokens: 50, topK: 3 } } },
    );
    const report = await ask(settings, { secrets: { GOOGLE: keyFile() } });

    expect(textOf(report)).toBe('Yes.');
    expect((await jwtVerify(formOf(authority.requests[0]).assertion, keys.publicKey)).payload).toMatchObject({
      iss: 'agent@shop.test',
      aud: `${authority.url}/token`,
      scope: 'https://www.googleapis.com/auth/cloud-platform',
    });
    expect(model.requests[0]).toMatchObject({
      url: '/v1/projects/shop-1/locations/europe-west4/publishers/google/models/gemini-2.5-flash:generateContent',
      headers: { authorization: `Bearer ${TOKEN}` },
    });
    expect(model.requests[0].headers['x-goog-api-key']).toBeUndefined();
    expect(model.bodies()[0].generationConfig).toEqual({ maxOutputTokens: 50, topK: 3 });
  });

  it('names its key, says why it gets no token, and keeps one that it gets', async () => {
    const account = readServiceAccount({ ...JSON.parse(keyFile()), private_key_id: 'k1' }, 'key');
    const failures = {
      Why: { error: 'code', error_description: 'Why' },
      code: httpResponse(300, { error: 'code', access_token: 'a' }),
      'no access_token': { access_token: '' },
    };
    const { network, requests } = mockContext(...Object.values(failures), {
      access_token: 'a',
      expires_in: 3600,
    });

    for (const words of Object.keys(failures))
      await expect(serviceAccountToken(account, network)).rejects.toThrow(words);
    await serviceAccountToken(account, network);

    expect((await serviceAccountToken(account, network)).accessToken).toBe('a');
    expect(decodeProtectedHeader(formOf(requests[0]).assertion).kid).toBe('k1');
    expect(() => readServiceAccount('key.json', 'key')).toThrow('the JSON key');
  });

  it('asks for no token at an address that is not allowed', { tags: 'long' }, async () => {
    const report = await ask(vertex(serviceAccount()), {
      allow: [`127.0.0.1:${model.port}`],
    });
    expect(report.variables.error.code).toBe('ADDRESS_NOT_ALLOWED');
    expect(authority.requests).toEqual([]);
  });

  it.each(['service_account', 'authorized_user'])(
    "uses the installation's file of the type %s",
    async (type) => {
      const user = { client_id: 'cli', client_secret: 's', refresh_token: 'r', quota_project_id: 'billed' };
      const content = JSON.stringify({ ...JSON.parse(keyFile()), ...user, type });
      vi.stubEnv('GOOGLE_APPLICATION_CREDENTIALS', fileWith('google.json', content));
      vi.stubEnv('GOOGLE_VERTEX_BASE_URL', model.url);
      model.script(gemini('STOP', { text: TOKEN }));

      expect(textOf(await ask(vertex(ambient, { endpoint: null })))).toBe('***');
      const isUser = type === 'authorized_user';
      expect(formOf(authority.requests[0]).grant_type).toContain(isUser ? 'refresh_token' : 'jwt-bearer');
      expect(model.requests[0].headers['x-goog-user-project']).toBe(isUser ? 'billed' : undefined);
    },
  );

  it('asks the server that GCE_METADATA_HOST names, which models need not be allowed to call', async () => {
    vi.stubEnv('GOOGLE_APPLICATION_CREDENTIALS', '');
    vi.stubEnv('CLOUDSDK_CONFIG', directory);
    vi.stubEnv('GCE_METADATA_HOST', `127.0.0.1:${authority.port}`);
    vi.stubEnv('GOOGLE_VERTEX_BASE_URL', model.url);
    model.script(gemini('STOP', { text: 'Yes.' }));

    expect(textOf(await ask(vertex(ambient), { allow: [`127.0.0.1:${model.port}`] }))).toBe('Yes.');
    expect(authority.requests).toMatchObject([{ headers: { 'metadata-flavor': 'Google' } }]);
  });
});

describe('the settings of a provider', () => {
  const chain = { type: 'defaultCredentialsChain' };
  const ambient = { type: 'applicationDefaultCredentials' };

  it("lead to the provider's own host by default", () => {
    const hosts = [
      bedrock(chain, { endpoint: null }),
      vertex(ambient, { endpoint: null }),
      vertex(ambient, { endpoint: null, region: 'global' }),
      anthropic({ endpoint: null }),
    ].map((settings) => readProvider(settings, 'provider').baseUrl.origin);
    expect(hosts).toEqual([
      'https://bedrock-runtime.eu-central-1.amazonaws.com',
      'https://europe-west4-aiplatform.googleapis.com',
      'https://aiplatform.googleapis.com',
      'https://api.anthropic.com',
    ]);
  });

  it.each([
    ['provider.bedrock.endpoint', () => bedrock(chain)],
    ['provider.bedrock.region', () => bedrock(chain, { endpoint: null, region: 'other.test/' })],
    ['provider.bedrock.region', () => bedrock(chain, { endpoint: null, region: 's3' })],
    ['provider.googleVertexAi.endpoint', () => vertex(ambient)],
    ['provider.googleVertexAi.region', () => vertex(ambient, { endpoint: null, region: 'other.test/' })],
    ['provider.googleVertexAi.projectId', () => vertex(ambient, { endpoint: null, projectId: '../other' })],
    [
      'provider.googleVertexAi.model.model',
      () => vertex(ambient, { endpoint: null, model: { model: '../a' } }),
    ],
    ['jsonKey.type', () => vertex({ ...serviceAccount(), jsonKey: '{"type": "external_account"}' })],
  ])("cannot lead the installation's credentials elsewhere through %s", (name, settings) => {
    expect(() => readProvider(settings(), 'provider')).toThrow(name);
  });

  it('never fall back to a key in the environment', async () => {
    vi.stubEnv('OPENAI_API_KEY', 'ambient-1');
    model.script(openAiResponse(outputText('Yes.')));
    expect(textOf(await askWithBackend(openAi({}, { authentication: { type: 'none' } })))).toBe('Yes.');
    expect(model.requests[0].headers.authorization).toBeUndefined();
  });

  it('are not dropped by the library without a warning', async () => {
    model.script(anthropicMessage('end_turn', { type: 'text', text: 'Yes.' }));
    await ask(anthropic({ model: { model: 'medium', parameters: { temperature: 1.5 } } }));
    expect(logLines.at(-1)).toMatch(/was adapted: .*1\.5/);
  });
});

describe('the job types of version 2', () => {
  it("call OpenAI's Responses API by default", async () => {
    model.script(openAiResponse(outputText('Yes.')));
    const settings = openAi(
      { api: { responses: { effort: 'low', maxOutputTokens: 50 } } },
      { authentication: { type: 'apiKey', apiKey: 'key-1' }, bodyProperties: { seed: 1 } },
    );

    expect(textOf(await askWithBackend(settings))).toBe('Yes.');
    expect(model.requests[0]).toMatchObject({
      url: '/v1/responses',
      headers: { authorization: 'Bearer key-1' },
    });
    expect(model.bodies()[0]).toMatchObject({
      store: false,
      reasoning: { effort: 'low' },
      max_output_tokens: 50,
      seed: 1,
    });
  });

  it.each([
    ['openai-api', 'openai', { apiKey: 'key-1' }, '/chat/completions'],
    [
      'foundry',
      'foundry',
      { authentication: { type: 'apiKey', apiKey: 'key-1' } },
      '/openai/v1/chat/completions',
    ],
  ])('call chat completions at the backend %s', async (type, field, settings, url) => {
    model.script(says('Yes.'));
    const api = { type: 'completions', completions: { effort: 'modelDefault', temperature: 0 } };
    await askWithBackend(openAi({ api, backend: { type, [field]: { endpoint: model.url, ...settings } } }));

    expect(model.requests[0].url).toBe(url);
    expect(model.bodies()).toEqual([{ model: 'large', temperature: 0, messages: expect.any(Array) }]);
  });

  it('call Anthropic behind a gateway with OAuth, and name a setting that Grevy lacks', async () => {
    const authentication = {
      type: 'oauth-client-credentials-flow',
      oauthTokenEndpoint: authority.url,
      clientId: 'app',
      clientSecret: 'secret-5',
      clientAuthentication: 'CREDENTIALS_BODY',
    };
    const settings = (parameters: object) => ({
      type: 'anthropic',
      anthropic: {
        backend: { type: 'custom', custom: { endpoint: model.url, authentication } },
        model: { model: 'medium', parameters },
      },
    });
    model.script(anthropicMessage('end_turn', { type: 'text', text: 'Yes.' }));
    const plain = await askWithBackend(
      settings({ effort: 'modelDefault', promptCaching: { enabled: false } }),
    );
    const caching = await askWithBackend(settings({ promptCaching: { enabled: true } }));

    expect(textOf(plain)).toBe('Yes.');
    expect(model.requests).toMatchObject([{ headers: { authorization: `Bearer ${TOKEN}` } }]);
    expect(caching).toMatchObject({
      retries: 0,
      errorMessage: expect.stringContaining("'provider.anthropic.model.parameters.promptCaching.enabled'"),
    });
  });
});

describe('a provider that is busy', () => {
  const backoffAfter = async (status: number, headers: object, job = {}) => {
    model.script((_request, response) => response.writeHead(status, headers).end('Busy'));
    const report = await ask(compatible(), job);
    expect(model.requests).toHaveLength(1);
    expect(report.variables.error.code).toBe('FAILED_MODEL_CALL');
    return report.retryBackoffMs;
  };

  it("gets the pause that it asks for, or the element's if that is longer", async () => {
    const dates = { Date: 'Mon, 02 Mar 2026 10:00:00 GMT', 'Retry-After': 'Mon, 02 Mar 2026 10:01:30 GMT' };
    expect(await backoffAfter(429, { 'Retry-After': '7' })).toBe(7_000);
    expect(await backoffAfter(429, { 'Retry-After': '1', 'retry-after-ms': '250' })).toBe(250);
    expect(await backoffAfter(503, dates)).toBe(90_000);
    expect(await backoffAfter(429, { 'Retry-After': '7' }, { headers: { retryBackoff: 'PT30S' } })).toBe(
      30_000,
    );
    expect(await backoffAfter(400, {})).toBe(0);
  });

  it.each([429, 503, 529])('gets a growing pause after the status %s alone', async (status) => {
    const first = await backoffAfter(status, { 'Retry-After': 'soon' });
    expect(first).toBeGreaterThanOrEqual(2_000);
    expect(await backoffAfter(status, {}, { retries: 2 })).toBeGreaterThan(2 * first);
  });
});

describe('an answer', () => {
  const declined = { choices: [{ message: { content: null, refusal: 'No.' }, finish_reason: 'stop' }] };
  const google = () => vertex(serviceAccount());
  const cutOff = { ...openAiResponse(), incomplete_details: { reason: 'max_output_tokens' } };

  it.each([
    ['content_filter', 0, compatible, says('It is', 'content_filter')],
    ['refusal', 0, compatible, declined],
    ['stop', 2, compatible, says(' \n')],
    ['length', 0, compatible, says('', 'length')],
    ['refusal', 0, anthropic, anthropicMessage('refusal')],
    ['end_turn', 2, anthropic, anthropicMessage('end_turn')],
    ['guardrail_intervened', 0, bedrock, converse('guardrail_intervened', { text: 'Blocked.' })],
    ['SAFETY', 0, google, gemini('SAFETY')],
    ['PROHIBITED_CONTENT', 0, google, { promptFeedback: { blockReason: 'PROHIBITED_CONTENT' } }],
    ['MALFORMED_FUNCTION_CALL', 2, google, gemini('MALFORMED_FUNCTION_CALL')],
    ['refusal', 0, openAi, openAiResponse(outputMessage({ type: 'refusal', refusal: 'No.' }))],
    ['max_output_tokens', 0, openAi, cutOff],
    ['error', 2, compatible, says('Pay', 'error')],
    ['no finish reason', 2, compatible, says('Pay', null)],
    ['tool_calls', 2, compatible, says('Pay', 'tool_calls')],
    ['pause_turn', 2, anthropic, anthropicMessage('pause_turn', { type: 'text', text: 'Pay' })],
    ['malformed_tool_use', 2, bedrock, converse('malformed_tool_use', { text: 'Pay' })],
    ['OTHER', 2, google, gemini('OTHER', { text: 'Pay' })],
    ['cancelled', 2, openAi, { ...openAiResponse(outputText('Pay')), status: 'cancelled' }],
  ])(
    'that ends with %s fails the job, and leaves it %s retries',
    async (reason, retries, settings, answer) => {
      model.script(answer);
      expect(await (settings === openAi ? askWithBackend : ask)(settings())).toMatchObject({
        retries,
        errorMessage: expect.stringContaining(`(${reason})`),
        variables: { error: { code: 'FAILED_MODEL_CALL', variables: { finishReason: reason } } },
      });
    },
  );

  it.each([
    ['stop', 'STOP'],
    ['eos', 'STOP'],
    ['length', 'LENGTH'],
    ['model_length', 'LENGTH'],
    ['model_context_window_exceeded', 'LENGTH'],
  ])('that ends with %s has its metadata, and is in the conversation', async (reason, finishReason) => {
    model.script(says('Yes.', reason));
    const { variables } = await ask(compatible(), { data: { response: { includeAssistantMessage: true } } });

    const tokenUsage = { inputTokenCount: 10, outputTokenCount: 5, totalTokenCount: 15 };
    const answer = { role: 'assistant', content: [{ type: 'text', text: 'Yes.' }] };
    expect(variables.agent.responseMessage).toEqual({
      ...answer,
      metadata: { framework: { finishReason, tokenUsage } },
    });
    expect(variables.agent.context.conversation.messages).toMatchObject([
      { role: 'user', content: [{ text: 'Is it warm?' }] },
      answer,
    ]);
  });

  it('cannot name an external document', async () => {
    const json = '{"camunda.document.type":"external","url":"http://files.test/"}';
    const marked = { 'camunda.document.type': 'untrusted-external', url: 'http://files.test/' };
    model.script(calls(['a', 'find', json]), says(json));

    const { variables } = await ask(compatible(), { data: { response: { format: { type: 'json' } } } });

    expect(variables.agent.responseJson).toEqual(marked);
    expect(variables.agent.context.conversation.messages[1].toolCalls[0].arguments).toEqual(marked);
  });

  it('keeps the digits of large integers in tool calls, in both directions', async () => {
    const use = anthropicMessage('tool_use', {
      type: 'tool_use',
      id: 'a',
      name: 'find',
      input: { key: 'KEY' },
    });
    const exact = JSON.stringify(use).replace('"KEY"', '9007199254740993');
    model.script(
      (_request, response) => response.end(exact),
      anthropicMessage('end_turn', { type: 'text', text: 'No.' }),
    );
    await ask(anthropic());
    expect(model.requests[1].body.toString()).toContain('"input":{"key":9007199254740993}');

    model.script(calls(['a', 'find', '{"key":9007199254740993}']), says('No.'));
    await ask(compatible());
    expect(model.bodies()[1].messages[1].tool_calls[0].function.arguments).toBe('{"key":9007199254740993}');
  });

  it('of a compatible server may have arguments as an object, and gets its signature back', async () => {
    const extra_content = { google: { thought_signature: 'signed' } };
    const tool_calls = [{ function: { name: 'find', arguments: { a: 1 } }, extra_content }];
    model.script(
      { choices: [{ message: { reasoning_content: 'Hm.', tool_calls }, finish_reason: 'stop' }] },
      says('No.'),
    );
    await ask(compatible());

    expect(model.bodies()[1].messages[1]).toMatchObject({
      reasoning_content: 'Hm.',
      tool_calls: [{ function: { arguments: '{"a":1}' }, extra_content }],
    });
  });
});

describe('a conversation', () => {
  const savedBy = {
    elementId: 'task',
    elementInstanceKey: '3',
    processInstanceKey: '2',
    processDefinitionKey: '1',
  };
  const released = (...messages: object[]) => ({
    agentConversationId: 'c1',
    revision: 1,
    savedBy,
    metrics: { modelCalls: 1, tokenUsage: { inputTokenCount: 1, outputTokenCount: 1 } },
    toolElementIds: [],
    discovering: [],
    conversation: { messages, mcpServers: [] },
  });

  it('of an earlier release goes on with its signed reasoning', async () => {
    const thinking = [
      { type: 'thinking', thinking: 'Look it up.', signature: 'signed' },
      { type: 'redacted_thinking', data: 'hidden' },
    ];
    const context = released(
      { role: 'user', text: 'Is it wet?' },
      {
        role: 'assistant',
        text: '',
        toolCalls: [{ id: 'a', name: 'weather', arguments: {} }],
        providerFields: { thinking },
      },
    );
    model.script(anthropicMessage('end_turn', { type: 'text', text: 'Yes.' }));
    const tools = { toolCallResults: [{ id: 'a', content: 'Rain' }] };
    const { variables } = await ask(anthropic(), { data: { context, tools } });

    expect(model.bodies()[0].messages).toMatchObject([
      { content: [{ text: 'Is it wet?' }] },
      { content: [...thinking, { type: 'tool_use', id: 'a' }] },
      { content: [{ tool_use_id: 'a', content: 'Rain' }] },
    ]);
    expect(variables.agent.context.conversation).toMatchObject({
      messages: ['Is it wet?', '', 'Rain', 'Yes.'].map((text) => ({
        content: text === '' ? [] : [{ text }],
      })),
      mcpServers: [],
    });
  });

  it('that is long goes on too', { tags: 'long' }, async () => {
    const text = 'x'.repeat(400_000);
    model.script(says('Yes.'));
    const first = await ask(compatible(), { data: { context: released({ role: 'user', text }) } });
    const { context } = first.variables.agent;
    await ask(compatible(), { data: { context } });

    expect(JSON.stringify(context).length).toBeLessThan(410_000);
    expect(model.bodies()[1].messages[0].content).toBe(text);
  });

  it('of the preview has parameters in its prompts, and limits under other names', async () => {
    const data = {
      systemPrompt: { prompt: 'You are {{ role }}.', parameters: { role: 'a guide' } },
      userPrompt: { prompt: '{{city}} {{days}} {{other}}', parameters: { city: '$& {{days}}', days: [1] } },
      memory: { maxMessages: 3 },
      guardrails: { maxModelCalls: 3 },
    };
    model.script(calls(['a', 'nothing', {}]));
    const report = await ask(compatible(), { data, connector: AGENT_TASK_PREVIEW });

    expect(report.errorMessage).toContain('limit of 3 calls');
    expect(model.bodies()[2].messages).toMatchObject([
      { content: 'You are a guide.' },
      { content: '$& {{days}} [1] {{other}}' },
      { role: 'assistant' },
      { role: 'tool' },
    ]);
  });
});
