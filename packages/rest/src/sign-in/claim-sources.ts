/**
 * Looks up claims that are missing from a session's token: first in the session's other token (ID or access token), and then at
 * the UserInfo endpoint (spec 32 §2.2). The result is stored in a cookie, so it is limited to the claims that this server uses.
 */
import {
  claimsForRights,
  claimsOf,
  type GatewayServices,
  hasClaim,
  isMarkedUnverified,
  isSameAddress,
  textInClaim,
  trustedValuesInClaim,
  valuesInClaim,
} from '@grevy/gateway';
import type { Runtime } from '@grevy/protocol';
import { MAX_UNCONFIRMED_CLAIM_AGE_MS } from '../limits.js';
import type { Tokens } from './issuer.js';

const PROFILE_CLAIMS = ['name', 'given_name', 'family_name', 'preferred_username', 'email'];

export interface Supplement {
  readonly claims: readonly AddedClaim[];
  /** Whether every source has responded, so that a missing claim is known to be missing. */
  readonly isComplete: boolean;
}

interface AddedClaim {
  readonly path: string;
  readonly values: readonly unknown[];
  readonly source: 'token' | 'userInfo';
  readonly readAtMs: number;
}

/** The claims of each source, or undefined if it has not responded this time. */
type Sources = Readonly<Record<AddedClaim['source'], object | undefined>>;

/**
 * Returns the claims that were added from the session's other token or the UserInfo endpoint. Each property name is a whole path,
 * such as `realm.roles`. When a claim is read, such a property takes precedence over a nested one.
 */
export function addedClaimsOf(supplement: Pick<Supplement, 'claims'> | undefined): object {
  return Object.fromEntries(supplement?.claims.map(({ path, values }) => [path, values]) ?? []);
}

/**
 * Returns the claims that mark the user's e-mail address as unverified, if there are any. They must be kept even if the cookies
 * are full, because without them the address would be trusted and could grant rights.
 */
export function restrictionsOf(supplement: Supplement | undefined): Supplement | undefined {
  if (supplement === undefined || !isMarkedUnverified(addedClaimsOf(supplement))) return undefined;
  const claims = supplement.claims.filter(({ path }) => path === 'email' || path === 'email_verified');
  return { claims, isComplete: false };
}

export class ClaimSources {
  /**
   * Creates the lookup of claims.
   * @param readUserInfo fetches the claims from the UserInfo endpoint, and resolves to undefined while that endpoint is down
   */
  constructor(
    private readonly gateway: Pick<GatewayServices, 'identity' | 'settings' | 'tokenSignIn'>,
    private readonly groupsClaim: string | undefined,
    private readonly readUserInfo: (accessToken: string, subject: string) => Promise<object | undefined>,
    private readonly runtime: Runtime,
  ) {}

  /**
   * Collects the claims that the session's token lacks. It never rejects.
   * @param issued the tokens that the provider has just issued, which need not include an ID token after a renewal
   * @param previous the session that is being renewed
   */
  async supplementFor(
    issued: Tokens,
    proof: 'access' | 'id',
    previous?: { readonly tokens: Tokens; readonly supplement?: Supplement | undefined },
  ): Promise<Supplement> {
    const { identityData } = this.gateway.settings;
    const access = claimsForRights(claimsOf(issued.access), identityData);
    const id = claimsForRights(claimsOf(issued.id ?? previous?.tokens.id ?? issued.access), identityData);
    const [own, other] = proof === 'access' ? [access, id] : [id, access];
    const isSame = haveSameSubject(access, id);
    const earlier = previous?.supplement?.claims ?? [];
    const isFresh = proof === 'id' || issued.id !== undefined;
    if (proof === 'access' && !isSame)
      return { claims: this.#withUnverifiedMark(own, [], [other], earlier), isComplete: true };

    const deciding = await this.#decidingClaims(earlier);
    const missing = [...new Set([...deciding, ...PROFILE_CLAIMS])].filter((path) => !hasClaim(own, path));
    const isUseful = isSame && [...missing, 'email_verified'].some((path) => hasClaim(other, path));
    const otherKind = proof === 'access' ? 'id' : 'access';
    const token = isFresh && isUseful && (await this.#isValid(issued, otherKind)) ? other : {};
    const hasAll = [...deciding, 'name', 'email', 'email_verified'].every(
      (path) => hasClaim(own, path) || hasClaim(token, path),
    );
    const read = hasAll ? {} : await this.readUserInfo(issued.access, textInClaim(id, 'sub') ?? '');
    const userInfo = read && claimsForRights(read, identityData);

    const sources = { token: isFresh ? token : undefined, userInfo };
    const claims = missing.flatMap((path) => this.#find(path, sources, earlier) ?? []);
    const added = claims.concat(this.#verificationOf(own, claims, sources, earlier) ?? []);
    return {
      claims: this.#withUnverifiedMark(own, added, [isFresh ? other : {}, userInfo ?? {}], earlier),
      isComplete: isFresh && userInfo !== undefined,
    };
  }

  /** Returns the paths of the claims that determine the user's identity and permissions. */
  async #decidingClaims(earlier: readonly AddedClaim[]): Promise<readonly string[]> {
    const { identity, settings } = this.gateway;
    const groups = this.groupsClaim === undefined ? [] : [this.groupsClaim];
    if (settings.authentication.mode !== 'oidc') return groups;
    const mapped = await Promise.resolve(identity.data ?? identity.current()).then(
      ({ mappingRules }) => mappingRules.map(({ claimName }) => claimName),
      () => earlier.map(({ path }) => path),
    );
    const paths = [settings.authentication.oidc.usernameClaim, ...groups, ...mapped];
    return paths.filter((path) => path !== 'email_verified');
  }

  /**
   * Verifies a token. In the authentication mode `identity` there is no verifier, and a token is trusted because it came directly
   * from the token endpoint (OpenID Connect Core 1.0, §3.1.3.7).
   */
  #isValid(tokens: Tokens, kind: 'access' | 'id'): Promise<boolean> | boolean {
    return this.gateway.tokenSignIn?.isValid(tokens[kind] ?? '', kind) ?? true;
  }

  /** Looks a claim up in the sources. If a source has not responded, its earlier claim stays valid for a limited time. */
  #find(path: string, sources: Sources, earlier: readonly AddedClaim[]): AddedClaim | undefined {
    const nowMs = this.runtime.now();
    for (const source of ['token', 'userInfo'] as const) {
      const claims = sources[source] ?? {};
      if (!hasClaim(claims, path)) continue;
      // An unverified e-mail address is still kept for display, together with its "unverified" mark.
      const values = (path === 'email' ? valuesInClaim : trustedValuesInClaim)(claims, path);
      return { path, values, source, readAtMs: nowMs };
    }
    return earlier
      .filter(({ readAtMs }) => nowMs < readAtMs + MAX_UNCONFIRMED_CLAIM_AGE_MS)
      .find((each) => each.path === path && sources[each.source] === undefined);
  }

  /**
   * Adds `email_verified: false` to the claims if any source marks the session's address as unverified. The mark stays until a
   * source verifies the address.
   */
  #withUnverifiedMark(
    own: object,
    added: readonly AddedClaim[],
    others: readonly object[],
    earlier: readonly AddedClaim[],
  ): readonly AddedClaim[] {
    const path = 'email_verified';
    const session = { ...own, ...addedClaimsOf({ claims: added }) };
    const email = textInClaim(session, 'email');
    const isConfirmed = valuesInClaim(session, path).some((value) => value !== null);
    const isMarked = [own, ...others, isConfirmed ? {} : addedClaimsOf({ claims: earlier })].some(
      (claims) => isMarkedUnverified(claims) && isSameAddress(textInClaim(claims, 'email') ?? email, email),
    );
    if (!isMarked) return added;
    const mark = { path, values: [false], source: 'token', readAtMs: this.runtime.now() } as const;
    return [...added.filter((each) => each.path !== path), mark];
  }

  /** Finds the `email_verified` claim for the session's address. Such a claim applies only to the address in the same source. */
  #verificationOf(
    own: object,
    added: readonly AddedClaim[],
    sources: Sources,
    earlier: readonly AddedClaim[],
  ): AddedClaim | undefined {
    const path = 'email_verified';
    const addedEmail = added.find((each) => each.path === 'email');
    if (addedEmail === undefined && hasClaim(own, path)) return undefined;
    if (addedEmail !== undefined && earlier.includes(addedEmail))
      return earlier.find((each) => each.path === path);
    const email = addedEmail?.values[0] ?? textInClaim(own, 'email');
    const vouching = (claims: object = {}) => (textInClaim(claims, 'email') === email ? claims : {});
    const found = this.#find(
      path,
      { token: vouching(sources.token), userInfo: vouching(sources.userInfo) },
      [],
    );
    return found ?? (addedEmail && { ...addedEmail, path, values: [] });
  }
}

/**
 * Returns whether both tokens name the same user. Okta's access tokens have the subject in `uid`. Entra ID has a different `sub`
 * for each audience, but the same `oid`.
 */
function haveSameSubject(access: object, id: object): boolean {
  const isEqual = (inAccess: string, inId: string) =>
    textInClaim(id, inId) !== undefined && textInClaim(access, inAccess) === textInClaim(id, inId);
  return isEqual('sub', 'sub') || isEqual('uid', 'sub') || isEqual('oid', 'oid');
}
