// A call that stays open ends with its token.
import { status } from '@grpc/grpc-js';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { DEFAULT_IDENTITY } from '../src/index.js';
import { batch } from './answers.js';
import { givenGateway } from '@grevy/test-support/gateway/gateway-client';
import { OidcIssuer } from '@grevy/test-support/mocks/oidc-issuer';

let issuer: OidcIssuer;
beforeAll(async () => void (issuer = await OidcIssuer.start()));
afterAll(() => issuer.stop());

const expiringSoon = () => ({ expiresAtMs: Date.now() + 50 });

test('a caller is known until its token expires, with the tolerance for clocks', async () => {
  const identity = { ...DEFAULT_IDENTITY, issuerBackendUrl: issuer.url, clockSkewMs: 7_000 };
  const { gateway } = await givenGateway({ settings: { authentication: { mode: 'identity', identity } } });
  const token = await issuer.token();
  const { exp } = JSON.parse(Buffer.from(token.split('.')[1] ?? '', 'base64url').toString());

  expect(await gateway.services.authenticate(token)).toMatchObject({ expiresAtMs: exp * 1000 + 7_000 });
});

test('a job stream fails with UNAUTHENTICATED and takes no more jobs', async () => {
  const { client, gateway } = await givenGateway({ authenticate: expiringSoon });

  const ending = await client.open('StreamActivatedJobs', { type: 'work', timeout: 1_000 }).ended;

  expect(ending).toMatchObject({
    code: status.UNAUTHENTICATED,
    details: 'The bearer token of this stream has expired',
  });
  expect(gateway.services.jobStreams.sharedStreams).toBe(0);
});

test('a long poll completes without jobs', async () => {
  const { client, bus } = await givenGateway({ authenticate: expiringSoon });
  bus.script = () => batch([]);
  const request = { type: 'work', timeout: 1_000, maxJobsToActivate: 1, requestTimeout: 3_600_000 };

  expect(await client.open('ActivateJobs', request).ended).toMatchObject({ code: status.OK });
});

test('the wait for the result of an instance lasts no longer than the token, or than an ordinary call', async () => {
  const { client, bus } = await givenGateway({
    authenticate: expiringSoon,
    settings: { requestTimeoutMs: 15_000 },
  });
  const timeouts: number[] = [];
  bus.script = (_command, timeoutMs) => {
    timeouts.push(timeoutMs);
    return { kind: 'failed', code: 'INTERNAL_ERROR', message: 'any' };
  };

  const request = { request: { bpmnProcessId: 'order', version: -1 }, requestTimeout: 3_600_000 };
  await client.failure('CreateProcessInstanceWithResult', request);

  expect(timeouts[0]).toBeLessThanOrEqual(15_000);
});
