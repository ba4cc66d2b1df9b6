// The API reads a body only from a caller who may send it, and only up to its limits.
import { once } from 'node:events';
import { request } from 'node:http';
import { GrpcError, StatusCode } from '@grevy/gateway';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { type EmbeddedApi, startEmbeddedApi } from '@grevy/test-support/server/embedded-api';

const TOKEN = `Bearer e30.${Buffer.from('{"sub":"ada"}').toString('base64url')}.c2ln`;
let api: EmbeddedApi;

beforeAll(async () => {
  api = await startEmbeddedApi({
    authenticate: async (authorization) => {
      await new Promise(setImmediate);
      if (authorization !== TOKEN) throw new GrpcError(StatusCode.UNAUTHENTICATED, 'no token');
      return {};
    },
  });
});
afterAll(() => api.stop());

function post(headers: Record<string, string>) {
  const all = { 'content-type': 'application/json', ...headers };
  const sent = request(`http://${api.restAddress}/v2/signals/broadcast`, { method: 'POST', headers: all });
  onTestFinished(() => void sent.destroy());
  let wasInvited = false;
  sent.on('error', () => undefined).on('continue', () => (wasInvited = true));
  sent.flushHeaders();
  const status = once(sent, 'response').then(([response]) => response.statusCode);
  return { sent, status, wasInvited: () => wasInvited };
}

it('rejects a caller without a token although the body never ends', async () => {
  const { sent, status } = post({});

  sent.write('{');

  expect(await status).toBe(401);
});

it.each([
  ['a caller without a token', { 'content-length': '10' }, 401],
  ['a body that is too large', { 'content-length': '9000000', authorization: TOKEN }, 413],
])('does not send 100 Continue for %s', async (_, headers, expected) => {
  const { status, wasInvited } = post({ expect: '100-continue', ...headers });

  expect(await status).toBe(expected);
  expect(wasInvited()).toBe(false);
});

it('invites the body of a caller with a token, and reads it in chunks of any size', async () => {
  const { sent, status } = post({ expect: '100-continue', authorization: TOKEN });

  await once(sent, 'continue');
  for (const letter of '{"signalName":"go","variables":{"a":"') sent.write(letter);
  sent.end(`${'x'.repeat(500_000)}"}}`);

  expect(await status).toBe(200);
});
