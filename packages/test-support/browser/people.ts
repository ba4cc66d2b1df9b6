// People who sign in at a real issuer of tokens, with a browser. Whoever types `viewer.ada` as a name has the role `viewer`.
import { generateKeyPairSync } from 'node:crypto';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from 'playwright-core';
import type Provider from 'oidc-provider';
import type { JWK } from 'oidc-provider';

export const CLIENT_ID = 'monitor';
export const CLIENT_SECRET = 'secret-of-the-monitor';
const LIFE_S = 12;

export class PeoplesIssuer {
  readonly #server: Server;
  #provider: Provider | undefined;
  /** Access tokens that it has renewed. */
  renewals = 0;

  private constructor() {
    this.#server = createServer((request, response) => {
      if (this.#provider === undefined) response.writeHead(503).end();
      else void this.#provider.callback()(request, response);
    });
  }

  static async start(): Promise<PeoplesIssuer> {
    const issuer = new PeoplesIssuer();
    await new Promise<void>((resolve) => issuer.#server.listen(0, '127.0.0.1', resolve));
    return issuer;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** From now on the monitor at this address is known. */
  async know(monitorAddress: string, scheme = 'http'): Promise<void> {
    const { default: OidcProvider } = await import('oidc-provider');
    const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
    const jwk = { ...privateKey.export({ format: 'jwk' }), use: 'sig', alg: 'RS256', kid: 'people' } as JWK;
    this.#provider = new OidcProvider(this.url, {
      jwks: { keys: [jwk] },
      clients: [
        {
          client_id: CLIENT_ID,
          client_secret: CLIENT_SECRET,
          redirect_uris: [`${scheme}://${monitorAddress}/operate/signed-in`],
          post_logout_redirect_uris: ['/operate/signed-in', '/post-logout'].map(
            (path) => `${scheme}://${monitorAddress}${path}`,
          ),
          grant_types: ['authorization_code', 'refresh_token'],
          response_types: ['code'],
          token_endpoint_auth_method: 'client_secret_post',
        },
      ],
      pkce: { required: () => true },
      scopes: ['openid', 'profile', 'offline_access'],
      findAccount: (_context, id) => ({ accountId: id, claims: () => ({ sub: id }) }),
      issueRefreshToken: () => true,
      extraTokenClaims: (_context, token) => {
        const name = 'accountId' in token ? String(token.accountId) : '';
        return {
          preferred_username: name,
          groups: ['managers'],
          realm: { roles: [name.split('.')[0] ?? ''] },
        };
      },
      features: {
        resourceIndicators: {
          enabled: true,
          defaultResource: () => 'urn:grevy:test',
          useGrantedResource: () => true,
          getResourceServerInfo: () => ({
            scope: 'openid profile offline_access',
            audience: 'zeebe-api',
            accessTokenTTL: LIFE_S,
            accessTokenFormat: 'jwt',
            jwt: { sign: { alg: 'RS256' } },
          }),
        },
      },
    });
    this.#provider.on('grant.success', (context) => {
      if (context.oidc.params?.['grant_type'] === 'refresh_token') this.renewals += 1;
    });
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }
}

/** Fills in the forms of the issuer, after the button of the monitor. */
export async function signIn(page: Page, name: string): Promise<void> {
  await page.getByRole('link', { name: 'Sign in' }).click();
  await page.locator('input[name=login]').fill(name);
  await page.locator('input[name=password]').fill('any');
  await page.locator('button[type=submit]').click();
  await page.getByRole('button', { name: 'Continue' }).click();
}

/** Confirms at the issuer, after the button of the monitor. */
export async function confirmSignOut(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Yes, sign me out' }).click();
}
