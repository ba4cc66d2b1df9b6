/** Who may call, and where their tenants and permissions come from (spec 01 §7.1 and §8.2, spec 32 §1 and §2). */
import { MAX_CLOCK_SKEW_MS, MAX_TIMER_MS } from '../limits.js';
import { isClaimPath } from './claim-path.js';
import type { IssuerNames } from './issuer-names.js';
import type { RoleSettings } from './roles.js';

/**
 * `none`: everybody may call, the `authorization` header is ignored. `identity`: every call needs a JWT of an issuer, which
 * says what the caller has. `basic` and `oidc`: a password or a JWT names the caller, and the identity data says the rest.
 */
export type AuthenticationSettings =
  | { readonly mode: 'none' }
  | {
      readonly mode: 'identity';
      readonly identity: IdentitySettings;
      /** What callers may do by their tokens; undefined: everything. */
      readonly roles?: RoleSettings | undefined;
    }
  | ({ readonly mode: 'basic' } & ApiProtection)
  | ({ readonly mode: 'oidc'; readonly oidc: OidcSettings } & ApiProtection);

export interface ApiProtection {
  /** Whether only the web pages ask for credentials; false by default. */
  readonly unprotectedApi?: boolean;
  /** Whether a caller may only do what it has been granted; true by default. It needs a protected API. */
  readonly authorizationsEnabled?: boolean;
}

/** A claim is a name or a JSONPath. */
export interface OidcSettings {
  /** Where the discovery document is. Undefined: `jwkSetUri` has the keys. */
  readonly issuerUri: string | undefined;
  /** What the claim `iss` must be. Undefined: what the discovery document says, and without one `iss` is not checked. */
  readonly issuer?: IssuerNames;
  readonly jwkSetUri: string | undefined;
  readonly additionalJwkSetUris: readonly string[];
  /** `aud` must have one of them; without any it is not checked. */
  readonly audiences: readonly string[];
  /** The client of the web pages, which is the audience of its ID tokens. */
  readonly clientId: string | undefined;
  readonly usernameClaim: string;
  /** A token with this claim is a client's, unless its provider marks it as a person's. */
  readonly clientIdClaim: string | undefined;
  /** Whether a token with both claims is a user's. */
  readonly preferUsernameClaim: boolean;
  /** Undefined: groups are kept in the identity data. */
  readonly groupsClaim: string | undefined;
  readonly clockSkewMs: number;
}

/** Whether calls without credentials are rejected. */
export function isApiProtected(settings: AuthenticationSettings): boolean {
  return settings.mode === 'identity' || (settings.mode !== 'none' && settings.unprotectedApi !== true);
}

/** Whether callers may do only what their authorizations grant. */
export function checksPermissions(settings: AuthenticationSettings): boolean {
  if (settings.mode === 'none' || settings.mode === 'identity') return false;
  return isApiProtected(settings) && settings.authorizationsEnabled !== false;
}

/** Whether tokens name the groups of their callers, instead of the stored memberships (spec 32 §3). */
export function areGroupsClaimed(settings: AuthenticationSettings): boolean {
  return (
    settings.mode === 'identity' || (settings.mode === 'oidc' && settings.oidc.groupsClaim !== undefined)
  );
}

export interface IdentitySettings {
  /** Address of the issuer, below which its discovery document is found (OpenID Connect Discovery 1.0, §4). */
  readonly issuerBackendUrl: string;
  /** What the claim `iss` must be; undefined: what the discovery document says. */
  readonly issuer: IssuerNames;
  /** Address of the issuer's keys; undefined: what the discovery document says. */
  readonly jwksUrl: string | undefined;
  /** What the claim `aud` must be or contain. */
  readonly audience: string;
  /** How far the clocks of issuer and gateway may differ, in ms. */
  readonly clockSkewMs: number;
  readonly tenants: TenantSettings;
  /** Address of the Identity service that is asked for the tenants of a caller, instead of `tenants`. */
  readonly baseUrl: string | undefined;
  /** Time for that service to answer, in ms. */
  readonly tenantLookupTimeoutMs: number;
}

/** Where the tenants of a caller come from with multi-tenancy and without an Identity service: both lists together. */
export interface TenantSettings {
  /** Claim with the tenant ids, a list of texts or one text; a dotted path reaches into objects. */
  readonly claim: string;
  /** Tenant ids of callers that are named here by their `client_id`, `azp` or `sub`. */
  readonly ofClients: Readonly<Record<string, readonly string[]>>;
}

export const NO_AUTHENTICATION: AuthenticationSettings = { mode: 'none' };

/** @throws RangeError for settings that cannot work, with the name of the setting */
export function checkAuthentication(settings: AuthenticationSettings): void {
  if (settings.mode === 'identity') checkIdentity(settings.identity);
  if (settings.mode === 'oidc') checkOidc(settings.oidc);
}

function checkOidc(settings: OidcSettings): void {
  const { issuerUri, jwkSetUri, additionalJwkSetUris } = settings;
  if (issuerUri !== undefined) checkUrl(`${OIDC}.issuerUri`, issuerUri);
  else if (jwkSetUri !== undefined) checkUrl(`${OIDC}.jwkSetUri`, jwkSetUri);
  else throw new RangeError(`The method oidc needs ${OIDC}.issuerUri or ${OIDC}.jwkSetUri`);
  for (const uri of additionalJwkSetUris) checkUrl(`${OIDC}.additionalJwkSetUris`, uri);
  for (const name of ['usernameClaim', 'clientIdClaim', 'groupsClaim'] as const) {
    const path = settings[name];
    if (path === undefined || isClaimPath(path)) continue;
    throw new RangeError(
      `${OIDC}.${name} must be a name, or a JSONPath of names, indexes and wildcards, but was '${path}'`,
    );
  }
}

function checkIdentity(settings: IdentitySettings): void {
  const { issuerBackendUrl, jwksUrl, audience, clockSkewMs, baseUrl, tenantLookupTimeoutMs } = settings;
  checkUrl(`${PREFIX}.issuerBackendUrl`, issuerBackendUrl);
  if (jwksUrl !== undefined) checkUrl(`${PREFIX}.jwksUrl`, jwksUrl);
  if (baseUrl !== undefined) checkUrl(`${PREFIX}.baseUrl`, baseUrl);
  if (!(tenantLookupTimeoutMs > 0 && tenantLookupTimeoutMs <= MAX_TIMER_MS)) {
    throw new RangeError(
      `${PREFIX}.tenantLookupTimeout must be from 1 to ${MAX_TIMER_MS} ms, but was ${tenantLookupTimeoutMs}`,
    );
  }
  if (audience === '') throw new RangeError(`${PREFIX}.audience must not be empty`);
  if (!(clockSkewMs >= 0 && clockSkewMs <= MAX_CLOCK_SKEW_MS)) {
    throw new RangeError(
      `${PREFIX}.clockSkew must be from 0 to ${MAX_CLOCK_SKEW_MS} ms, but was ${clockSkewMs}`,
    );
  }
}

const PREFIX = 'security.authentication.identity';
const OIDC = 'camunda.security.authentication.oidc';

function checkUrl(name: string, text: string): void {
  if (URL.canParse(text) && /^https?:$/.test(new URL(text).protocol)) return;
  throw new RangeError(`${name} must be an http or https URL, but was '${text}'`);
}
