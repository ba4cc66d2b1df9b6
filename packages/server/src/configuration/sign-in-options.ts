/** Reads the settings for browser sign-in at an identity provider, and the secret that protects the sessions. */
import { authenticationModeOf, ConfigurationError, SETTINGS, type Configuration } from '@grevy/configuration';
import type { BrowserSignInSettings } from '@grevy/rest';
import { MIN_SESSION_SECRET_LENGTH } from '../limits.js';
import { clusterSecretOf } from './cluster-options.js';

const IDENTITY = 'zeebe.broker.gateway.security.authentication.identity';
const SIGN_IN = 'grevy.monitor.signIn';
const OIDC = 'camunda.security.authentication.oidc';

/**
 * Returns the settings for a browser sign-in at the API's token issuer. Returns undefined if there is no issuer, or it has no
 * client for the web pages.
 * @throws ConfigurationError if an address is invalid
 */
export function browserSignIn(configuration: Configuration): BrowserSignInSettings | undefined {
  const mode = authenticationModeOf(configuration);
  if (mode === 'identity') return signInOfIdentity(configuration);
  return mode === 'oidc' ? signInOfOidc(configuration) : undefined;
}

export function signInNotices(configuration: Configuration): readonly string[] {
  const { endpoints, signsOutAtIssuer } = browserSignIn(configuration) ?? {};
  if (endpoints === undefined || endpoints.endSession !== undefined || signsOutAtIssuer === false) return [];
  return [
    `${OIDC}.endSessionEndpointUri is not set, so signing out leaves the session at the provider open. ` +
      'The next sign-in here asks for the password again, but other applications of the provider do not.',
  ];
}

/**
 * Returns the secret for browser sessions: the configured session secret, or else the cluster secret if it is long enough.
 * Returns undefined if there is neither, and the installation's own secret is then used.
 * @throws ConfigurationError if the session secret is too short
 */
export function sessionSecret(configuration: Configuration): string | undefined {
  const given = configuration.value(SETTINGS[`${SIGN_IN}.sessionSecret`]);
  if (given !== undefined && given.length < MIN_SESSION_SECRET_LENGTH) {
    throw new ConfigurationError([
      `${SIGN_IN}.sessionSecret must have at least ${MIN_SESSION_SECRET_LENGTH} characters.`,
    ]);
  }
  // Without a session secret, the cluster secret is used, unless it is too short. That can happen on a single broker, which does
  // not validate the cluster secret.
  const secret = given ?? clusterSecretOf(configuration) ?? '';
  return secret.length < MIN_SESSION_SECRET_LENGTH ? undefined : secret;
}

function signInOfIdentity(configuration: Configuration): BrowserSignInSettings | undefined {
  const clientId = configuration.value(SETTINGS[`${SIGN_IN}.clientId`]);
  if (clientId === undefined) return undefined;
  return {
    url: configuration.value(SETTINGS[`${IDENTITY}.issuerBackendUrl`]),
    name: configuration.value(SETTINGS[`${IDENTITY}.issuer`]),
    audience: configuration.value(SETTINGS[`${IDENTITY}.audience`]),
    clientId,
    clientSecret: configuration.value(SETTINGS[`${SIGN_IN}.clientSecret`]),
    scopes: scopesOf(configuration.value(SETTINGS[`${SIGN_IN}.scopes`])),
    serverAddress: configuration.value(SETTINGS[`${SIGN_IN}.serverAddress`]),
    signsOutAtIssuer: configuration.value(SETTINGS[`${SIGN_IN}.providerLogoutEnabled`]),
  };
}

function signInOfOidc(configuration: Configuration): BrowserSignInSettings | undefined {
  const clientId = configuration.value(SETTINGS[`${OIDC}.clientId`]);
  if (clientId === undefined) return undefined;
  const url = configuration.value(SETTINGS[`${OIDC}.issuerUri`]);
  const redirectUri = configuration.value(SETTINGS[`${OIDC}.redirectUri`]);
  checkUrl('redirectUri', redirectUri.replace('{baseUrl}', 'http://grevy'));
  const parameters = configuration.givenLeaves(
    SETTINGS['camunda.security.authentication.oidc.authorizeRequest.additionalParameters'],
  );
  return {
    url,
    endpoints: url === undefined ? endpointsOf(configuration) : undefined,
    name: configuration.value(SETTINGS[`${OIDC}.issuer`]),
    audience: undefined,
    clientId,
    clientSecret: configuration.value(SETTINGS[`${OIDC}.clientSecret`]),
    clientAuthentication: configuration.value(SETTINGS[`${OIDC}.clientAuthenticationMethod`]),
    scopes: scopesOf(configuration.value(SETTINGS[`${OIDC}.scope`])),
    parameters: Object.fromEntries(parameters.map(({ name, raw }) => [name, raw.toString()])),
    serverAddress: configuration.value(SETTINGS[`${SIGN_IN}.serverAddress`]),
    redirectUri,
    readsUserInfo: configuration.value(SETTINGS[`${OIDC}.userInfoEnabled`]),
    // The post-logout URI is derived from the redirect URI. Behind a proxy, the redirect URI may be the only setting that
    // contains the server's public address.
    postLogoutUri: `${/^(.*)\/sso-callback$/.exec(redirectUri)?.[1] ?? '{baseUrl}'}/post-logout`,
    signsOutAtIssuer: configuration.value(SETTINGS[`${OIDC}.idpLogoutEnabled`]),
  };
}

function endpointsOf(configuration: Configuration): BrowserSignInSettings['endpoints'] {
  const authorization = configuration.value(SETTINGS[`${OIDC}.authorizationUri`]);
  const token = configuration.value(SETTINGS[`${OIDC}.tokenUri`]);
  const endSession = configuration.value(SETTINGS[`${OIDC}.endSessionEndpointUri`]);
  if (authorization === undefined || token === undefined) {
    throw new ConfigurationError([`${OIDC}.clientId needs issuerUri, or authorizationUri and tokenUri.`]);
  }
  checkUrl('authorizationUri', authorization);
  checkUrl('tokenUri', token);
  if (endSession !== undefined) checkUrl('endSessionEndpointUri', endSession);
  return { authorization, token, endSession };
}

function scopesOf(given: readonly string[]): readonly string[] {
  return given.length === 0 ? ['openid', 'profile'] : given.flatMap((scope) => scope.split(/\s+/));
}

function checkUrl(name: string, text: string): void {
  if (URL.canParse(text) && /^https?:$/.test(new URL(text).protocol)) return;
  throw new ConfigurationError([`${OIDC}.${name} must be an http or https URL, but was '${text}'.`]);
}
