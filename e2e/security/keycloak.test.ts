// Keycloak at two addresses, and with endpoints instead of discovery.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MonitorBrowser } from '@grevy/test-support/browser/browser';
import { freePort } from '@grevy/test-support/network/free-port';
import { send } from '@grevy/test-support/rest/rest-calls';
import { signInAs } from '@grevy/test-support/server/company';
import { startServer } from '@grevy/test-support/server/running-server';
import { startKeycloak } from '@grevy/test-support/servers/keycloak';

const OIDC = 'CAMUNDA_SECURITY_AUTHENTICATION_OIDC';

describe.skipIf(process.env['GREVY_RELEASE_TEST'] !== 'true')('Keycloak', () => {
  let keycloak, server, browser, issuers;

  beforeAll(async () => {
    const port = await freePort();
    keycloak = await startKeycloak({
      GREVY_URL: `http://127.0.0.1:${port}`,
      PEOPLE_PASSWORD: 'password',
      APPLICATION_SECRET: 'secret',
    });
    issuers = [keycloak.url, keycloak.url.replace('127.0.0.1', 'localhost')];
    const endpoints = `${keycloak.url}/protocol/openid-connect`;
    server = await startServer(['--ephemeral', '--rest-port', String(port)], {
      CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'oidc',
      CAMUNDA_SECURITY_INITIALIZATION_DEFAULTROLES_ADMIN_GROUPS: 'managers',
      [`${OIDC}_ISSUER`]: issuers.join(),
      [`${OIDC}_AUDIENCES`]: 'grevy-api',
      [`${OIDC}_GROUPSCLAIM`]: 'groups',
      [`${OIDC}_CLIENTID`]: 'grevy-pages',
      [`${OIDC}_JWKSETURI`]: `${endpoints}/certs`,
      [`${OIDC}_AUTHORIZATIONURI`]: `${endpoints}/auth`,
      [`${OIDC}_TOKENURI`]: `${endpoints}/token`,
    });
    browser = await MonitorBrowser.start(server.restAddress, new URL(keycloak.url).origin);
  }, 900_000);
  afterAll(async () => {
    await browser?.close();
    await server?.stop();
    await keycloak?.stop();
  });

  it('gives tokens at two addresses, which the server takes alike', async () => {
    const body = new URLSearchParams({
      grant_type: 'client_credentials',
      client_id: 'application',
      client_secret: 'secret',
    });
    for (const issuer of issuers) {
      const response = await fetch(`${issuer}/protocol/openid-connect/token`, { method: 'POST', body });
      const { access_token: token } = await response.json();
      expect(JSON.parse(Buffer.from(token.split('.')[1], 'base64url').toString()).iss).toBe(issuer);
      expect(
        (await send(server, 'GET', '/topology', { headers: { authorization: `Bearer ${token}` } })).status,
      ).toBe(200);
    }
  });

  it('asks the next person for a password after a sign-out without an end-session endpoint', async () => {
    const page = await browser.openAddress('/tasklist');
    await signInAs(page, 'max', 'password', 'keycloak');
    await page.getByRole('button', { name: 'Signed in as Max Larsen' }).click();
    await page.getByRole('button', { name: 'Sign out' }).click();

    await page.getByRole('link', { name: 'Sign in' }).click();

    await page.locator('[name=password]').waitFor();
    await page.getByLabel('Restart login').click();
    await page.locator('[name=username]').fill('mia');
    await page.locator('[name=password]').fill('password');
    await page.getByRole('button', { name: 'Sign in' }).click();
    await page.getByRole('button', { name: 'Signed in as Mia Müller' }).waitFor();
  });
});
