/** Who may call, under the names of Camunda 8.8 and later (spec 32 §1 and §2). Their defaults apply once one of them is given. */
import { MAX_CLOCK_SKEW_MS } from '../limits.js';
import type { Effect } from '../values/setting.js';
import { tree } from '../values/setting-tree.js';
import { choice, duration, list, optionalText, text, toggle } from '../values/setting-types.js';

const OWN_BROWSER_RULES: Effect = { kind: 'none', reason: 'the monitor has its own rules for browsers' };
const ALWAYS_CURRENT: Effect = { kind: 'none', reason: 'a change of memberships applies within a second' };

export const SECURITY_SETTINGS = {
  'camunda.security.authentication.method': choice(['basic', 'oidc', 'none'], {
    default: 'basic',
    documentation:
      'With `basic`, callers are users with passwords; with `oidc`, they have tokens. The default applies once any `camunda.security` setting is given.',
  }),
  'camunda.security.authentication.unprotectedApi': toggle({
    default: false,
    documentation:
      'Whether REST and gRPC allow everything without credentials. The web pages still ask for them.',
  }),
  'camunda.security.authentication.basic.allowUnauthenticatedApiAccess': toggle({
    default: false,
    documentation: 'The Helm chart sets it beside `unprotectedApi`.',
    effect: { kind: 'none', reason: 'camunda.security.authentication.unprotectedApi decides' },
  }),
  'camunda.security.authentication.authenticationRefreshInterval': duration({
    default: '30s',
    documentation: 'How old the memberships of a signed-in browser may be.',
    effect: ALWAYS_CURRENT,
  }),
  'camunda.security.authorizations.enabled': toggle({
    default: true,
    documentation: 'Whether callers may only do what they have been granted. It needs a protected API.',
  }),
  'camunda.security.multiTenancy.checksEnabled': toggle({
    default: false,
    documentation: 'Whether callers are restricted to their tenants. It needs a protected API.',
  }),
  'camunda.security.multiTenancy.enabled': toggle({
    default: false,
    documentation: 'An older name of `checksEnabled`.',
  }),
  'camunda.security.multiTenancy.apiEnabled': toggle({
    field: 'rest.hasTenantsApi',
    default: true,
    documentation: 'Whether tenants can be read and managed over REST.',
  }),
  'camunda.security.csrf': tree({
    documentation: 'Protection against cross-site requests.',
    effect: OWN_BROWSER_RULES,
  }),
  'camunda.security.httpHeaders': tree({
    documentation: 'Security headers of the web pages.',
    effect: OWN_BROWSER_RULES,
  }),

  'camunda.security.authentication.oidc.issuerUri': optionalText({
    field: 'oidc.issuerUri',
    documentation:
      'URL of the OpenID Connect provider. Its discovery document replaces the four URIs that follow.',
  }),
  'camunda.security.authentication.oidc.jwkSetUri': optionalText({
    field: 'oidc.jwkSetUri',
    documentation:
      'URL of the provider’s signing keys. Set `issuer` with it, or the claim `iss` is not checked.',
  }),
  'camunda.security.authentication.oidc.authorizationUri': optionalText({
    documentation: 'URL at which browsers sign in.',
  }),
  'camunda.security.authentication.oidc.tokenUri': optionalText({
    documentation: 'URL from which the server gets the tokens of a sign-in.',
  }),
  'camunda.security.authentication.oidc.endSessionEndpointUri': optionalText({
    documentation: 'URL at which browsers sign out.',
  }),
  'camunda.security.authentication.oidc.issuer': optionalText({
    field: 'oidc.issuer',
    documentation:
      'What the claim `iss` of every token must be. It is never called, so it can stand beside `jwkSetUri`. Defaults to the issuer in the discovery document.',
  }),
  'camunda.security.authentication.oidc.additionalJwkSetUris': list({
    field: 'oidc.additionalJwkSetUris',
    documentation: 'URLs of further signing keys.',
  }),
  'camunda.security.authentication.oidc.audiences': list({
    field: 'oidc.audiences',
    documentation: 'The claim `aud` must have one of these. Without any, it is not checked.',
  }),
  'camunda.security.authentication.oidc.usernameClaim': text({
    field: 'oidc.usernameClaim',
    default: 'sub',
    documentation:
      'Name or JSONPath of the claim that names a user. Choose one that the provider never gives to another person.',
  }),
  'camunda.security.authentication.oidc.clientIdClaim': optionalText({
    field: 'oidc.clientIdClaim',
    documentation:
      'Name or JSONPath of the claim that names a client. A token that has it is a client’s, unless Entra ID or Auth0 marks it as a person’s.',
  }),
  'camunda.security.authentication.oidc.preferUsernameClaim': toggle({
    field: 'oidc.preferUsernameClaim',
    default: false,
    documentation: 'Whether a token with both claims is a user’s.',
  }),
  'camunda.security.authentication.oidc.groupsClaim': optionalText({
    field: 'oidc.groupsClaim',
    documentation:
      'Name or JSONPath of the claim with a caller’s group IDs. It replaces stored memberships in groups.',
  }),
  'camunda.security.authentication.oidc.clockSkew': duration({
    field: 'oidc.clockSkewMs',
    default: '60s',
    min: 0,
    max: MAX_CLOCK_SKEW_MS,
    documentation: 'How far the clocks of provider and gateway may differ.',
  }),
  'camunda.security.authentication.oidc.clientId': optionalText({
    field: 'oidc.clientId',
    documentation: 'Client ID with which people sign in to the web pages.',
  }),
  'camunda.security.authentication.oidc.clientSecret': optionalText({
    documentation: 'Secret of that client; a public client has none.',
  }),
  'camunda.security.authentication.oidc.clientAuthenticationMethod': choice(
    ['client_secret_basic', 'client_secret_post'],
    {
      default: 'client_secret_basic',
      documentation: 'How the secret is sent first. If the provider rejects that, the other way is tried.',
    },
  ),
  'camunda.security.authentication.oidc.scope': list({
    documentation: 'Scopes that a sign-in requests; by default `openid` and `profile`.',
  }),
  'camunda.security.authentication.oidc.redirectUri': text({
    default: '{baseUrl}/sso-callback',
    documentation: 'Where the provider sends a browser back to. `{baseUrl}` is the URL of this server.',
  }),
  'camunda.security.authentication.oidc.authorizeRequest.additionalParameters': tree({
    depth: 1,
    documentation: 'Further parameters of the request to sign in, such as `audience`.',
  }),
  'camunda.security.authentication.oidc.idpLogoutEnabled': toggle({
    default: true,
    documentation:
      'Whether signing out ends the session at the provider too, which returns to `/post-logout`.',
  }),
  'camunda.security.authentication.oidc.grantType': choice(['authorization_code'], {
    default: 'authorization_code',
    documentation: 'How people sign in.',
  }),
  'camunda.security.authentication.oidc.userInfoEnabled': toggle({
    default: true,
    documentation: 'Whether the provider’s UserInfo endpoint is called.',
    effect: { kind: 'none', reason: 'all claims are taken from tokens' },
  }),
  'camunda.security.authentication.oidc.authenticationRefreshInterval': duration({
    default: '30s',
    documentation: 'The Helm chart’s name of `authentication.authenticationRefreshInterval`.',
    effect: ALWAYS_CURRENT,
  }),
};
