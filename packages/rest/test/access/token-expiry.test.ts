// A response that stays open ends with the token that has asked for it.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { send } from '@grevy/test-support/rest/rest-calls';
import { signedIn, startSecuredApi } from './secured-api.js';

let server: Awaited<ReturnType<typeof startSecuredApi>>;
beforeAll(async () => void (server = await startSecuredApi()));
afterAll(() => server.stop());

const withTokenFor = (lifetimeMs: number) =>
  signedIn({ sub: 'ada', role: 'operator', tenants: ['shop'], expiresAtMs: Date.now() + lifetimeMs });

it('ends an event stream, and leaves the one with a valid token open', async () => {
  const listen = (lifetimeMs: number) =>
    fetch(`http://${server.plain.restAddress}/v2/grevy/events`, { headers: withTokenFor(lifetimeMs) });
  // Further away than a timer can wait.
  const lasting = (await listen(2 ** 32)).text().then(
    () => 'ended',
    () => 'cut',
  );

  expect(await (await listen(50)).text()).toContain('event: change');
  expect(
    await Promise.race([
      lasting,
      send(server.plain, 'GET', '/topology', { headers: withTokenFor(1e6) }).then(() => 'open'),
    ]),
  ).toBe('open');
});

it('ends a long poll without jobs', async () => {
  const body = {
    type: 'pay',
    timeout: 1_000,
    maxJobsToActivate: 1,
    requestTimeout: 3_600_000,
    tenantIds: ['shop'],
  };
  const reply = await send(server.plain, 'POST', '/jobs/activation', { headers: withTokenFor(50), body });
  expect(reply).toMatchObject({ status: 200, body: { jobs: [] } });
});
