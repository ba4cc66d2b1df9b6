// Sign-in at issuers that differ from Keycloak, and the method oidc (spec 32 §2).
import { randomBytes } from 'node:crypto';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import {
  MAX_BEGUN_SIGN_INS_LENGTH,
  MAX_UNCONFIRMED_CLAIM_AGE_MS,
  TOKEN_SESSION_IDLE_MS,
} from '../../src/limits.js';
import { send } from '@grevy/test-support/rest/rest-calls';
import { apiForTest, Browser } from '@grevy/test-support/server/configured-api';
import { CLIENT, startIssuer } from './mock-issuer.js';

const IDENTITY = 'ZEEBE_GATEWAY_SECURITY_AUTHENTICATION';
const OIDC = 'CAMUNDA_SECURITY_AUTHENTICATION_OIDC';
const INITIAL = 'CAMUNDA_SECURITY_INITIALIZATION';

const modeIdentity = (url: string) => ({
  [`${IDENTITY}_MODE`]: 'identity',
  [`${IDENTITY}_IDENTITY_ISSUERBACKENDURL`]: url,
  GREVY_MONITOR_SIGNIN_CLIENTID: CLIENT.id,
  GREVY_MONITOR_SIGNIN_CLIENTSECRET: CLIENT.secret,
});

const METHOD_OIDC = {
  CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'OIDC',
  [`${OIDC}_CLIENT_ID`]: CLIENT.id,
  [`${OIDC}_CLIENTSECRET`]: CLIENT.secret,
};

async function signedIn(environment: Record<string, string>) {
  const browser = new Browser(await apiForTest(environment));
  expect(await browser.signIn()).toBe('/tasklist');
  return browser;
}

/** Lets time pass for the server and the issuer, without any timer firing. */
function advance(ms: number) {
  const [wallMs, monotonicMs] = [Date.now() + ms, performance.now() + ms];
  vi.setSystemTime(wallMs);
  vi.spyOn(performance, 'now').mockReturnValue(monotonicMs);
  onTestFinished(() => void (vi.useRealTimers(), vi.restoreAllMocks()));
}

describe('a sign-in', () => {
  it(
    'names the person of an Auth0 token, with a client that may only use client_secret_basic',
    { tags: 'long' },
    async () => {
      const accessClaims = { sub: 'auth0|42', azp: CLIENT.id, aud: ['zeebe-api', 'https://tenant/userinfo'] };
      const issuer = await startIssuer({ path: '/', accessClaims, clientAuthentication: 'basic' });
      const browser = await signedIn(modeIdentity(issuer.url));

      expect(await browser.me()).toMatchObject({ username: 'auth0|42' });
    },
  );

  tableTest([true, false])(
    'takes both issuer names of Entra ID (the old one is configured: %s)',
    async (isNamed) => {
      const tenant = 'aaaabbbb-0000-cccc-1111-dddd2222eeee';
      const iss = `https://sts.windows.net/${tenant}/`;
      const accessClaims = { iss, appid: CLIENT.id, upn: 'mia@example.com' };
      const issuer = await startIssuer({ path: `/${tenant}/v2.0`, accessClaims });
      const browser = await signedIn({
        ...modeIdentity(issuer.url),
        ...(isNamed && { [`${IDENTITY}_IDENTITY_ISSUER`]: iss }),
      });

      expect(await browser.me()).toMatchObject({ username: 'mia@example.com' });
      const headers = { authorization: `Bearer ${await issuer.sign({ iss: iss.replace('aaaa', 'ffff') })}` };
      expect(await send(browser.api, 'GET', '/topology', { headers })).toMatchObject({ status: 401 });
    },
  );

  tableTest([{ iss: 'https://other.example.com' }, { nonce: 'replayed' }, { aud: 'another-client' }])(
    'fails with an ID token that has %o',
    async (idClaims) => {
      const browser = new Browser(await apiForTest(modeIdentity((await startIssuer({ idClaims })).url)));

      expect(await browser.signIn()).toBe('/tasklist?sign-in=refused');
      expect(await browser.me()).toBe(401);
    },
  );

  it(
    'splits large tokens over cookies, which another gateway accepts unless they are changed',
    { tags: 'long' },
    async () => {
      const groups = Array.from({ length: 200 }, () => randomBytes(18).toString('hex'));
      const issuer = await startIssuer({ accessClaims: { groups } });
      const browser = await signedIn(modeIdentity(issuer.url));
      const elsewhere = browser.copy(await apiForTest(modeIdentity(issuer.url)));

      expect(await elsewhere.me()).toMatchObject({ groups });
      elsewhere.cookies.set('grevy-session.1', elsewhere.cookies.get('grevy-session.1')?.toLowerCase() ?? '');
      expect(await elsewhere.me()).toBe(401);

      const withToken = new Browser(browser.api);
      const headers = { authorization: `Bearer ${await issuer.sign({ groups })}` };
      await withToken.fetch('/v2/grevy/sign-in', { method: 'POST', headers });
      expect(await withToken.me()).toMatchObject({ groups });
      await withToken.fetch('/v2/grevy/sign-out', { method: 'POST' });
      expect(withToken.cookies.size).toBe(0);
    },
  );
});

describe('a session', () => {
  it(
    'is renewed once for all requests, outlasts a 429, and ends when the issuer says so',
    { tags: 'long' },
    async () => {
      const issuer = await startIssuer();
      const browser = await signedIn(modeIdentity(issuer.url));
      const withOldCookie = browser.copy();

      advance(295_000);
      await Promise.all([browser.me(), browser.me()]);
      expect(browser.cookies).not.toEqual(withOldCookie.cookies);
      expect(await withOldCookie.me()).toMatchObject({ username: 'mia' });
      expect(issuer.renewalRequests).toBe(1);

      issuer.isThrottling = true;
      advance(295_000);
      expect(await browser.me()).toMatchObject({ username: 'mia' });
      advance(15_000);
      expect(await browser.me()).toBe(503);
      expect(issuer.renewalRequests).toBe(2);
      issuer.isThrottling = false;
      advance(6_000);
      expect(await browser.me()).toMatchObject({ username: 'mia' });

      issuer.refreshTokens.clear();
      advance(301_000);
      expect(await browser.me()).toBe(401);
    },
  );

  it('is not renewed after a week without use', async () => {
    const issuer = await startIssuer();
    const browser = await signedIn(modeIdentity(issuer.url));

    advance(300_000 + TOKEN_SESSION_IDLE_MS);

    expect([await browser.me(), issuer.renewalRequests]).toEqual([401, 0]);
  });

  it('ends within a minute of the key that has signed its token', { tags: 'long' }, async () => {
    const issuer = await startIssuer();
    const browser = await signedIn(modeIdentity(issuer.url));

    await issuer.replaceKey();
    advance(60_000);

    expect(await browser.me()).toBe(401);
  });

  it(
    'that has signed out is refused by another gateway, which does not renew it',
    { tags: 'long' },
    async () => {
      const issuer = await startIssuer();
      const browser = await signedIn(modeIdentity(issuer.url));
      const thief = browser.copy(await browser.api.startOtherGateway());
      const events = await thief.fetch('/v2/grevy/events');
      expect(events.status).toBe(200);

      await browser.fetch('/operate/sign-out', { method: 'POST' });

      expect(await thief.me()).toBe(401);
      expect(await events.text()).toContain('retry:');
      advance(301_000);
      expect([await thief.me(), issuer.renewalRequests]).toEqual([401, 0]);
    },
  );

  it('ends at the issuer too, and a copy of its cookie is refused', { tags: 'long' }, async () => {
    const issuer = await startIssuer();
    const browser = await signedIn({ ...METHOD_OIDC, [`${OIDC}_ISSUERURI`]: issuer.url });
    const thief = browser.copy();

    const { headers } = await browser.fetch('/operate/sign-out?to=/tasklist', { method: 'POST' });

    const { pathname, searchParams } = new URL(headers.get('location') ?? '');
    expect([pathname, Object.fromEntries(searchParams)]).toEqual([
      '/logout',
      {
        client_id: CLIENT.id,
        id_token_hint: expect.stringMatching(/^ey/),
        post_logout_redirect_uri: `http://${browser.api.restAddress}/post-logout`,
        state: '/tasklist',
      },
    ]);
    expect([browser.cookies.size, await thief.me()]).toEqual([0, 401]);
    await expect.poll(() => issuer.refreshTokens.size).toBe(0);
    expect((await browser.fetch('/post-logout?state=/tasklist')).headers.get('location')).toBe('/tasklist');
    expect((await browser.fetch('/post-logout?state=//other.example')).headers.get('location')).toBe(
      '/operate',
    );
  });
});

describe('the method oidc', () => {
  it(
    'works with endpoints instead of an issuer, and tells clients, users and mapping rules apart',
    { tags: 'long' },
    async () => {
      const accessClaims = { preferred_username: 'demo', client_id: CLIENT.id };
      const [issuer, second] = [await startIssuer({ accessClaims }), await startIssuer()];
      const browser = await signedIn({
        ...METHOD_OIDC,
        [`${OIDC}_AUTHORIZATIONURI`]: `${issuer.origin}/authorize`,
        [`${OIDC}_TOKENURI`]: `${issuer.origin}/token`,
        [`${OIDC}_JWKSETURI`]: `${issuer.origin}/keys`,
        [`${OIDC}_ADDITIONALJWKSETURIS`]: `${second.origin}/keys`,
        [`${OIDC}_AUDIENCES`]: 'orchestration,zeebe-api',
        [`${OIDC}_USERNAMECLAIM`]: 'preferred_username',
        [`${OIDC}_CLIENTIDCLAIM`]: 'client_id',
        [`${OIDC}_GROUPSCLAIM`]: "$['org']['groups']",
        [`${INITIAL}_DEFAULTROLES_ADMIN_USERS_0`]: 'demo',
        [`${INITIAL}_DEFAULTROLES_CONNECTORS_CLIENTS_0`]: 'demo',
        [`${INITIAL}_DEFAULTROLES_RPA_MAPPINGRULES_0`]: 'robots',
        [`${INITIAL}_MAPPINGRULES_0_MAPPINGRULEID`]: 'robots',
        [`${INITIAL}_MAPPINGRULES_0_CLAIMNAME`]: '$.org.robot',
        [`${INITIAL}_MAPPINGRULES_0_CLAIMVALUE`]: 'true',
      });
      const me = async (claims: object, signer = issuer) => {
        const headers = { authorization: `Bearer ${await signer.sign(claims)}` };
        return (await send(browser.api, 'GET', '/authentication/me', { headers })).body;
      };

      expect(await browser.me()).toMatchObject({ username: 'demo', roles: ['admin'] });
      expect(await me({ client_id: 'demo', preferred_username: 'demo' })).toMatchObject({
        roles: ['connectors'],
      });
      expect(
        await me({ preferred_username: 'r2', org: { robot: true, groups: ['droids'] } }, second),
      ).toMatchObject({
        roles: ['rpa'],
        groups: ['droids'],
        authorizedComponents: [],
      });
      expect(await me({})).toMatchObject({ status: 401, detail: expect.stringContaining('client_id') });
      expect(await me({ client_id: 'demo', aud: 'other' })).toMatchObject({ status: 401 });

      const headers = {
        authorization: `Bearer ${await issuer.sign({ preferred_username: 'demo', org: { robot: true } })}`,
      };
      for (const [method, path, body] of [
        ['POST', '/users', { username: 'ann', password: 'secret' }],
        ['POST', '/users/search'],
        ['GET', '/users/demo'],
        ['PUT', '/users/demo', { name: 'Demo' }],
        ['DELETE', '/users/demo'],
        ['POST', '/setup/user', { username: 'ann', password: 'secret' }],
      ]) {
        expect((await send(browser.api, method, path, { headers, body })).body, path).toMatchObject({
          status: 403,
          detail: expect.stringContaining('managed by the OpenID Connect provider'),
        });
      }
      expect((await send(browser.api, 'GET', '/grevy/identity/security', { headers })).body).toMatchObject({
        storesUsers: false,
        groupsClaim: "$['org']['groups']",
        ownMemberships: expect.arrayContaining([
          { containerType: 'ROLE', containerId: 'rpa', memberType: 'MAPPING_RULE', memberId: 'robots' },
        ]),
      });
    },
  );

  it(
    'with an issuer beside the endpoints, refuses another tenant that has the same keys',
    { tags: 'long' },
    async () => {
      const tenant = 'aaaabbbb-0000-cccc-1111-dddd2222eeee';
      const issuer = await startIssuer({ path: `/${tenant}/v2.0` });
      const environment = {
        ...METHOD_OIDC,
        [`${OIDC}_AUTHORIZATIONURI`]: `${issuer.origin}/authorize`,
        [`${OIDC}_TOKENURI`]: `${issuer.origin}/token`,
        [`${OIDC}_JWKSETURI`]: `${issuer.origin}/keys`,
        [`${OIDC}_ISSUER`]: issuer.url,
      };
      const { api } = await signedIn(environment);
      const statusOf = async (iss: string | undefined) => {
        const headers = { authorization: `Bearer ${await issuer.sign({ iss })}` };
        return (await send(api, 'GET', '/authentication/me', { headers })).status;
      };
      const foreign = issuer.url.replace('aaaa', 'ffff');

      const names = [issuer.url, `https://sts.windows.net/${tenant}/`, foreign, undefined];
      expect(await Promise.all(names.map(statusOf))).toEqual([200, 200, 401, 401]);
      const elsewhere = new Browser(await apiForTest({ ...environment, [`${OIDC}_ISSUER`]: foreign }));
      expect(await elsewhere.signIn()).toBe('/tasklist?sign-in=refused');
    },
  );

  it('does not give a person of Entra ID or Auth0 the rights of the client that has asked for the token', async () => {
    const issuer = await startIssuer();
    const api = await apiForTest({
      ...METHOD_OIDC,
      [`${OIDC}_ISSUERURI`]: issuer.url,
      [`${OIDC}_CLIENTIDCLAIM`]: 'azp',
      [`${INITIAL}_DEFAULTROLES_ADMIN_CLIENTS_0`]: 'deployer',
    });
    const me = async (claims: object) => {
      const headers = { authorization: `Bearer ${await issuer.sign({ azp: 'deployer', ...claims })}` };
      return (await send(api, 'GET', '/authentication/me', { headers })).body;
    };

    expect(await me({ scp: 'orders.write' })).toMatchObject({ username: 'mia', roles: [] });
    expect(await me({ sub: 'auth0|42' })).toMatchObject({ username: 'auth0|42', roles: [] });
    expect(await me({ roles: ['Orders.Write'] })).toMatchObject({ roles: ['admin'] });
    expect(await me({ sub: 'deployer@clients' })).toMatchObject({ roles: ['admin'] });
  });

  it(
    'takes the person from the ID token if the access token is opaque, and no ID token from clients',
    { tags: 'long' },
    async () => {
      const issuer = await startIssuer({ accessClaims: 'opaque', idClaims: { name: 'Mia M.' } });
      const browser = await signedIn({
        ...METHOD_OIDC,
        [`${OIDC}_ISSUERURI`]: issuer.url,
        [`${OIDC}_AUDIENCES_0`]: 'zeebe-api',
        CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'false',
      });

      expect(await browser.me()).toMatchObject({ username: 'mia', displayName: 'Mia M.' });
      const headers = { authorization: `Bearer ${await issuer.sign({ aud: CLIENT.id })}` };
      expect(await send(browser.api, 'GET', '/topology', { headers })).toMatchObject({ status: 401 });
    },
  );
});

tableTest([
  ['login', undefined],
  [null, '/logout'],
])('signs in with the prompt %s after a sign-out with the end-session endpoint %s', async (prompt, path) => {
  const { url } = await startIssuer();
  const browser = await signedIn({
    ...METHOD_OIDC,
    [`${OIDC}_JWKSETURI`]: `${url}/keys`,
    [`${OIDC}_AUTHORIZATIONURI`]: `${url}/authorize`,
    [`${OIDC}_TOKENURI`]: `${url}/token`,
    ...(path && { [`${OIDC}_ENDSESSIONENDPOINTURI`]: url + path }),
  });
  const nextPrompt = async () =>
    new URL((await browser.fetch('/operate/sign-in')).headers.get('location')).searchParams.get('prompt');

  await browser.fetch('/operate/sign-out', { method: 'POST' });

  // An attempt that is given up does not count.
  expect([await nextPrompt(), await nextPrompt()]).toEqual([prompt, prompt]);
  await browser.signIn();
  expect(await nextPrompt()).toBeNull();
});

describe('a sign-in that fails', () => {
  const groups = Array.from({ length: 2000 }, () => randomBytes(18).toString('hex'));

  tableTest([
    ['denied', { authorizationError: 'access_denied' }, {}],
    ['unreachable', { authorizationError: 'temporarily_unavailable' }, {}],
    ['nameless', {}, { [`${OIDC}_USERNAMECLAIM`]: 'upn' }],
    ['oversized', { accessClaims: { groups } }, {}],
  ])('tells the page the problem %s', async (problem, traits, settings) => {
    const { url } = await startIssuer(traits);
    const api = await apiForTest({ ...METHOD_OIDC, [`${OIDC}_ISSUERURI`]: url, ...settings });

    expect(await new Browser(api).signIn()).toBe(`/tasklist?sign-in=${problem}`);
  });

  tableTest(['responds with 503', 'hangs up'])(
    'blames an issuer that %s, and so does a sign-out',
    async (outage) => {
      const issuer = await startIssuer();
      const browser = await signedIn({ ...METHOD_OIDC, [`${OIDC}_ISSUERURI`]: issuer.url });
      const promptOf = async (each: Browser, query = '') =>
        new URL((await each.fetch(`/operate/sign-in${query}`)).headers.get('location')).searchParams.get(
          'prompt',
        );
      const other = new Browser(browser.api);
      expect([await promptOf(other), await promptOf(other, '?account=other')]).toEqual([null, 'login']);
      issuer.outage = outage;

      expect(await other.signIn()).toBe('/tasklist?sign-in=unreachable');
      const { headers } = await browser.fetch('/operate/sign-out?to=/tasklist', { method: 'POST' });

      expect([headers.get('location'), await browser.me(), await promptOf(browser)]).toEqual([
        '/tasklist?sign-in=providerSessionOpen',
        401,
        'login',
      ]);
    },
  );
});

tableTest(['oidc', 'identity'])('takes each of several issuer names with %s, and no other', async (mode) => {
  const names = ['urn:inside', 'urn:outside'];
  const issuer = await startIssuer({ accessClaims: { iss: names[1] }, idClaims: { iss: names[1] } });
  const { api } = await signedIn(
    mode === 'oidc'
      ? { ...METHOD_OIDC, [`${OIDC}_ISSUERURI`]: issuer.url, [`${OIDC}_ISSUER`]: names.join() }
      : { ...modeIdentity(issuer.url), [`${IDENTITY}_IDENTITY_ISSUER`]: names.join() },
  );
  const statusOf = async (iss: string) =>
    (
      await send(api, 'GET', '/topology', {
        headers: { authorization: `Bearer ${await issuer.sign({ iss })}` },
      })
    ).status;

  expect(await Promise.all([...names, names.join(), issuer.url].map(statusOf))).toEqual([200, 200, 401, 401]);
});

describe('a claim that the token lacks', () => {
  const groups = ['claims'];
  const withGroups = async (traits, more = {}) =>
    signedIn({
      ...METHOD_OIDC,
      [`${OIDC}_ISSUERURI`]: (await startIssuer(traits)).url,
      [`${OIDC}_GROUPSCLAIM`]: 'groups',
      ...more,
    });
  const groupsOf = async (browser) => (await browser.me('welcome')).groups;

  tableTest([
    ['comes from the ID token', { idClaims: { groups }, userInfo: { groups: ['other'] } }, groups],
    ['comes from UserInfo', { userInfo: { groups } }, groups],
    [
      'comes from the ID token of Okta',
      { accessClaims: { sub: 'mia@example.com', uid: 'mia' }, idClaims: { groups } },
      groups,
    ],
    ['is not an empty list', { accessClaims: { groups: [] }, idClaims: { groups } }, []],
    ['is not that of another subject', { idClaims: { sub: 'sam', groups } }, []],
    ['is not that of another subject at UserInfo', { userInfo: { sub: 'sam', groups } }, []],
    ['locks nobody out if UserInfo fails', { accessClaims: { groups }, userInfo: 500 }, groups],
    ['locks nobody out if it is huge', { userInfo: { groups: [randomBytes(30_000).toString('hex')] } }, []],
  ])('%s', async (_, traits, expected) => {
    expect(await groupsOf(await withGroups(traits))).toEqual(expected);
  });

  it('is not asked for if UserInfo is switched off', { tags: 'long' }, async () => {
    const browser = await withGroups({ userInfo: { groups } }, { [`${OIDC}_USERINFOENABLED`]: 'false' });
    expect(await groupsOf(browser)).toEqual([]);
  });

  it('may be the username, or the nested claim of a mapping rule', { tags: 'long' }, async () => {
    const browser = await withGroups(
      { accessClaims: { groups }, idClaims: { org: {} }, userInfo: { login: 'mberg', org: { unit: 'it' } } },
      {
        [`${OIDC}_USERNAMECLAIM`]: 'login',
        [`${INITIAL}_MAPPINGRULES_0_MAPPINGRULEID`]: 'it',
        [`${INITIAL}_MAPPINGRULES_0_CLAIMNAME`]: '$.org.unit',
        [`${INITIAL}_MAPPINGRULES_0_CLAIMVALUE`]: 'it',
        [`${INITIAL}_DEFAULTROLES_ADMIN_MAPPINGRULES_0`]: 'it',
      },
    );
    expect(await browser.me()).toMatchObject({ username: 'mberg', groups, roles: ['admin'] });
  });

  it(
    'is read again at each renewal, and outlasts a silent source only for a while',
    { tags: 'long' },
    async () => {
      const traits = { idClaims: { groups }, userInfo: {} };
      const browser = await withGroups(traits);
      const renewed = (change, ms = 295_000) => (
        Object.assign(traits, change),
        advance(ms),
        groupsOf(browser)
      );

      expect(await renewed({ omitsIdToken: true })).toEqual(groups);
      expect(await renewed({ userInfo: { groups: ['audit'] } })).toEqual(['audit']);
      expect(await renewed({ userInfo: 503 })).toEqual(['audit']);
      expect(await renewed({ userInfo: {} })).toEqual([]);
      expect(await renewed({ userInfo: { groups } })).toEqual(groups);
      expect(await renewed({ userInfo: 503 }, MAX_UNCONFIRMED_CLAIM_AGE_MS)).toEqual([]);
    },
  );
});

describe('an e-mail address', () => {
  const email = 'boss@example.com';
  const unverified = { email, email_verified: false };
  const withRule = ({ url }, claim = 'email') => ({
    ...METHOD_OIDC,
    [`${OIDC}_ISSUERURI`]: url,
    [`${INITIAL}_MAPPINGRULES_0_MAPPINGRULEID`]: 'boss',
    [`${INITIAL}_MAPPINGRULES_0_CLAIMNAME`]: claim,
    [`${INITIAL}_MAPPINGRULES_0_CLAIMVALUE`]: email,
    [`${INITIAL}_DEFAULTROLES_ADMIN_MAPPINGRULES_0`]: 'boss',
  });
  const bearer = async (api, issuer, claims) =>
    (
      await send(api, 'GET', '/authentication/me', {
        headers: { authorization: `Bearer ${await issuer.sign({ sub: 'mia', ...claims })}` },
      })
    ).body;

  tableTest(['email', "$['email']", 'preferred_username'])(
    'matches a rule on %s unless it is unverified',
    async (claim) => {
      const issuer = await startIssuer();
      const api = await apiForTest(withRule(issuer, claim));
      const roles = [true, 'true', undefined, false, 'false'].map(
        async (email_verified) =>
          (await bearer(api, issuer, { email, preferred_username: email, email_verified })).roles,
      );
      expect(await Promise.all(roles)).toEqual([['admin'], ['admin'], ['admin'], [], []]);
    },
  );

  it('gives a session nothing if any source marks it, until one verifies it', { tags: 'long' }, async () => {
    let traits, browser;
    for (const [accessClaims, idClaims, userInfo] of [
      [{}, unverified, {}],
      [{}, {}, unverified],
      [{ email_verified: false }, {}, { email }],
      [{ email }, unverified, 500],
      [{ email }, { ...unverified, sub: 'pairwise' }, {}],
      [{ email }, {}, { ...unverified, name: randomBytes(30_000).toString('hex') }],
      [{ email }, {}, { email: email.toUpperCase(), email_verified: 'false' }],
    ]) {
      traits = { accessClaims, idClaims, userInfo };
      browser = await signedIn(withRule(await startIssuer(traits)));
      expect((await browser.me('welcome')).roles, JSON.stringify(traits).slice(0, 200)).toEqual([]);
    }
    for (const [userInfo, roles] of [
      [503, []],
      [{ email, email_verified: true }, ['admin']],
    ]) {
      Object.assign(traits, { userInfo });
      advance(295_000);
      expect((await browser.me('welcome')).roles).toEqual(roles);
    }
  });

  tableTest([
    ['email', true, false],
    ['upn', false, false],
    ['upn', true, true],
    ['sub', false, true],
  ])(
    'that is unverified in the username claim %s, with trustUnverifiedEmail %s, signs in: %s',
    async (claim, trusts, isAccepted) => {
      const accessClaims = { ...unverified, [claim]: email };
      const issuer = await startIssuer({ accessClaims, idClaims: { email, [claim]: email } });
      const api = await apiForTest({
        ...withRule(issuer),
        [`${OIDC}_USERNAMECLAIM`]: claim,
        GREVY_SECURITY_PEOPLE_TRUSTUNVERIFIEDEMAIL: String(trusts),
      });
      expect(await bearer(api, issuer, accessClaims)).toMatchObject(
        isAccepted ? { username: email, roles: [] } : { status: 401 },
      );
      expect(await new Browser(api).signIn()).toBe(isAccepted ? '/tasklist' : '/tasklist?sign-in=unverified');
    },
  );

  tableTest(['email', 'preferred_username'])(
    'that is unverified in %s signs in and matches a rule with ignoreEmailVerified',
    async (claim) => {
      const claims = { ...unverified, [claim]: email };
      const issuer = await startIssuer({ userInfo: claims });
      const browser = await signedIn({
        ...withRule(issuer, claim),
        [`${OIDC}_USERNAMECLAIM`]: claim,
        GREVY_SECURITY_PEOPLE_IGNOREEMAILVERIFIED: 'true',
      });
      const boss = { username: email, roles: ['admin'] };

      expect(await browser.me('welcome')).toMatchObject(boss);
      expect(await bearer(browser.api, issuer, claims)).toMatchObject(boss);
    },
  );
});

it(
  'finishes the sign-ins of several tabs, and keeps the cookies of abandoned ones small',
  { tags: 'long' },
  async () => {
    const browser = new Browser(await apiForTest(modeIdentity((await startIssuer()).url)));
    const follow = async (address) => (await browser.fetch(address)).headers.get('location');
    for (let tab = 0; tab < 30; tab++) await follow('/operate/sign-in');
    const first = await follow('/operate/sign-in?to=/tasklist');
    const second = await follow('/operate/sign-in?to=/admin');

    expect([await follow(await follow(first)), await follow(await follow(second))]).toEqual([
      '/tasklist',
      '/admin',
    ]);
    browser.cookies.delete('grevy-session');
    expect([...browser.cookies].join().length).toBeLessThan(MAX_BEGUN_SIGN_INS_LENGTH);
  },
);
