// A truncated, oversized or garbled response costs at most its own job. An exception outside a job would fail the whole run.
import { gzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { garbled, garbledConversations, scriptedServer } from '@grevy/test-support/network/garbled-bytes';
import { startTarget } from '@grevy/test-support/network/loopback-target';
import { AGENT_TASK } from '../src/agent/agent-task.js';
import { MailFolder } from '../src/inbound/email/mail-folder.js';
import { MCP_REMOTE_CLIENT } from '../src/mcp/mcp-remote-client.js';
import { emailConnector } from '../src/outbound/email.js';
import { GRAPHQL_CONNECTOR } from '../src/outbound/graphql.js';
import { REST_CONNECTOR } from '../src/outbound/rest.js';
import { SLACK_CONNECTOR } from '../src/outbound/slack.js';
import { SQL_CONNECTOR } from '../src/outbound/sql/sql.js';
import { testConnector } from '../src/testing/index.js';
import { says } from './agent-models.js';

const HOST = '127.0.0.1';
const SILENT = { debug() {}, info() {}, warn() {}, error() {} };

/** The connector can reach only the port of its mock, whatever a response names. */
const run = (connector, inputs: object, port: number) =>
  testConnector(connector, {
    inputs,
    allow: [`${HOST}:${port}`],
    headers: { resultVariable: 'result' },
    log: SILENT,
  });

/** An error of JavaScript itself tells an operator nothing, unless the message first names what has failed. */
function expectForeseen({ errorMessage = '' }): void {
  expect(errorMessage).not.toMatch(/call stack|^Cannot (read|destructure)|^Unexpected|^\S+ is not /);
}

function httpResponse(encoding: string, body: Buffer): Buffer {
  const head = `HTTP/1.1 200 OK\r\nContent-Encoding: ${encoding}\r\nContent-Length: ${body.length}\r\n\r\n`;
  return Buffer.concat([Buffer.from(head), body]);
}

/** Each text is a message of PostgreSQL's protocol without its length: the type, then the content. */
const postgres = (...messages: string[]) =>
  Buffer.from(
    messages
      .map((text) => `${text[0]}\0\0\0${String.fromCharCode(text.length + 3)}${text.slice(1)}`)
      .join(''),
    'latin1',
  );
const ONE_ROW = postgres(
  '1',
  '2',
  `T\0\x01a${'\0'.repeat(10)}\x17${'\0'.repeat(8)}`,
  'D\0\x01\0\0\0\x017',
  'CSELECT 1\0',
  'ZI',
);

it.each([
  {
    protocol: 'HTTP',
    connector: REST_CONNECTOR,
    inputsFor: (port) => ({ method: 'GET', url: `http://${HOST}:${port}` }),
    replies: ['', httpResponse('gzip', gzipSync('{"items":[1,2,3]}'))],
  },
  {
    protocol: 'SMTP',
    connector: emailConnector(),
    inputsFor: (smtpPort) => ({
      data: {
        smtpConfig: { smtpHost: HOST, smtpPort, smtpCryptographicProtocol: 'NONE' },
        smtpAction: { from: 'shop@shop.test', to: 'jo@home.test', body: 'Text' },
      },
    }),
    replies: ['220 mock', '250-mock\r\n250 SIZE 9000', '250 OK', '250 OK', '354 Go', '250 OK'].map(
      (line) => `${line}\r\n`,
    ),
    endsRequest: (chunk) => /^(EHLO|MAIL|RCPT|DATA)|\.\r\n$/.test(chunk),
  },
  {
    protocol: 'PostgreSQL',
    connector: SQL_CONNECTOR,
    inputsFor: (port) => ({
      connection: {
        authType: 'uri',
        uri: `jdbc:postgresql://${HOST}:${port}/shop?user=shop&sslmode=disable`,
      },
      data: { query: 'select 7 as a', returnResults: true },
    }),
    replies: ['', postgres('R\0\0\0\0', 'K12345678', 'ZI'), ONE_ROW, ONE_ROW],
  },
])('a server may garble $protocol', async ({ connector, inputsFor, replies, endsRequest }) => {
  const server = await scriptedServer(endsRequest);
  const runWith = (script) => {
    server.replies = script;
    return run(connector, inputsFor(server.port), server.port);
  };

  for (const script of await garbledConversations(replies)) expectForeseen(await runWith(script));
  expect(await runWith(replies)).toMatchObject({ kind: 'completed' });
});

it('a server may garble IMAP', async () => {
  const server = await scriptedServer();
  const account = {
    host: HOST,
    port: server.port,
    encryption: 'NONE',
    login: { user: 'jo', pass: 'secret' },
  };
  const replies = [
    '* PREAUTH [CAPABILITY IMAP4rev1] Hello\r\n',
    '* LIST (\\Noselect) "/" ""\r\n1 OK Done\r\n',
    '* LIST () "/" {5}\r\nINBOX\r\n2 OK Done\r\n',
    '* LSUB () "/" INBOX\r\n3 OK Done\r\n',
    '* 1 EXISTS\r\n* OK [UIDVALIDITY 7] Valid\r\n4 OK [READ-WRITE] Done\r\n',
    '* SEARCH 3 1\r\n5 OK Done\r\n',
    '* BYE\r\n',
  ];
  const uidsWith = async (script) => {
    server.replies = script;
    const folder = await MailFolder.open(
      account,
      'INBOX',
      { checkedAddress: () => HOST },
      new AbortController().signal,
    );
    return folder.uids(true).finally(() => folder.close());
  };

  for (const script of await garbledConversations(replies))
    await uidsWith(script).catch((error: unknown) => expectForeseen({ errorMessage: error.message }));
  expect(await uidsWith(replies)).toEqual([1, 3]);
});

const OAUTH = {
  type: 'oauth-client-credentials-flow',
  clientId: 'shop',
  clientSecret: 'secret',
  clientAuthentication: 'credentialsBody',
};
const MCP_RESULT = {
  protocolVersion: '2025-06-18',
  capabilities: { tools: {} },
  serverInfo: { name: 'mock', version: '1' },
  tools: [],
};

it.each([
  ['a REST service', REST_CONNECTOR, (url) => ({ method: 'GET', url }), { items: [1.5, { name: 'ö' }] }],
  [
    'a token endpoint',
    REST_CONNECTOR,
    (url) => ({
      method: 'GET',
      url,
      authentication: { ...OAUTH, oauthTokenEndpoint: `${url}/${crypto.randomUUID()}` },
    }),
    { access_token: 'an-access-token', expires_in: 60 },
  ],
  [
    'GraphQL',
    GRAPHQL_CONNECTOR,
    (url) => ({ graphql: { method: 'post', url, query: '{ a }' } }),
    { data: { a: [1] } },
  ],
  [
    'Slack',
    SLACK_CONNECTOR,
    (apiUrl) => ({
      apiUrl,
      token: 'a-token',
      method: 'chat.postMessage',
      data: { channel: 'C0123456789', text: 'Hi' },
    }),
    { ok: true, channel: 'C0123456789', ts: '1.2', message: { text: 'Hi' } },
  ],
  [
    'a language model',
    AGENT_TASK,
    (endpoint) => ({
      provider: { type: 'openaiCompatible', openaiCompatible: { endpoint, model: { model: 'small' } } },
      data: { userPrompt: { prompt: 'Is it warm?' } },
    }),
    says('Yes.'),
  ],
])('%s may garble its JSON', async (_, connector, inputsFor, json) => {
  const valid = JSON.stringify(json);
  let body: Buffer | string;
  const target = await startTarget((_request, response) => response.end(body));
  onTestFinished(target.close);
  const nested = [990, 3_000, 100_000].map(
    (depth) => `{"deep":${'['.repeat(depth)}${']'.repeat(depth)},${valid.slice(1)}`,
  );

  for (body of [...(await garbled(valid)), ...nested, 'null'])
    expectForeseen(await run(connector, inputsFor(target.url), target.port));
  body = valid;
  expect(await run(connector, inputsFor(target.url), target.port)).toMatchObject({ kind: 'completed' });
});

it('an MCP server may garble its result', async () => {
  const valid = JSON.stringify(MCP_RESULT);
  let result: Buffer | string;
  const target = await startTarget(({ body }, response) => {
    const { id } = JSON.parse(String(body) || '{}');
    if (id === undefined) return response.writeHead(body.length === 0 ? 405 : 202).end();
    return response
      .setHeader('content-type', 'application/json')
      .end(`{"jsonrpc":"2.0","id":${JSON.stringify(id)},"result":${result}}`);
  });
  onTestFinished(target.close);
  const data = {
    transport: { type: 'http', http: { url: target.url } },
    connectorMode: { type: 'standalone', operation: { type: 'tools/list' } },
  };

  for (result of await garbled(valid)) expectForeseen(await run(MCP_REMOTE_CLIENT, { data }, target.port));
  result = valid;
  expect(await run(MCP_REMOTE_CLIENT, { data }, target.port)).toMatchObject({ kind: 'completed' });
});

it('rejects a token that would take too long to mask, from an endpoint or from an input', async () => {
  const token = 't'.repeat(40_000);
  const { url, port, close } = await startTarget(() => ({ access_token: token }));
  onTestFinished(close);

  for (const authentication of [
    { ...OAUTH, oauthTokenEndpoint: url },
    { type: 'bearer', token },
  ]) {
    const { errorMessage } = await run(REST_CONNECTOR, { method: 'GET', url, authentication }, port);
    expect(errorMessage).toContain('MAX_CREDENTIAL_CHARACTERS');
  }
});
