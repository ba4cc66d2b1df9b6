/**
 * Describes the creator of a link to a document, and their rights. The link carries this description, and works only while the
 * identity data still grants those rights (ADR 73).
 */
import { type GatewayServices, holdingsOfCaller, isApiProtected, resolveCaller } from '@grevy/gateway';
import type { IdentityData } from '@grevy/identity';
import { isPermitted, type Key, NO_KEY, type Permission, qualifiedId, type Sender } from '@grevy/protocol';
import type { Call } from '../call.js';

/** The permissions behind a link: CREATE is needed to create it, and READ is the right that it passes on. */
const PERMISSIONS_OF_LINKS: readonly Permission[] = ['DOCUMENT.CREATE', 'DOCUMENT.READ'];

export interface LinkMaker {
  readonly sender: Pick<Sender, 'kind' | 'name'>;
  /** Distinguishes a stored user from a later user of the same name. It is undefined if the creator used a token. */
  readonly creationKey?: Key;
  /**
   * This field and `groupIds` are set only if the link's creator signed in with a token. `claims` has the token's claims that
   * matched a mapping rule. `groupIds` lists the groups that gave the creator rights.
   */
  readonly claims?: object;
  readonly groupIds?: readonly string[] | undefined;
  readonly permissions: readonly Permission[];
  /**
   * The creator's tenants. The link depends on all of them, because a document has no tenant, and so may belong to any of them.
   */
  readonly tenantIds: readonly string[];
}

/** Describes the caller as the creator of a link. Returns undefined unless the caller's rights come from the identity data. */
export async function linkMakerOf({ access, signIn, services }: Call): Promise<LinkMaker | undefined> {
  const { identity, settings } = services.gateway;
  const { authentication } = settings;
  if (access.sender === undefined || signIn?.profile === undefined || !isApiProtected(authentication)) {
    return undefined;
  }
  const data = await identity.current();
  const sender = { kind: access.sender.kind, name: access.sender.name };
  const { permissions, tenants } = access;
  const maker = {
    sender,
    permissions: PERMISSIONS_OF_LINKS.filter(
      (each) => permissions.kind !== 'all' && isPermitted(permissions, each),
    ),
    tenantIds: tenants.kind === 'listed' ? tenants.tenantIds : [],
  };
  if (authentication.mode !== 'oidc') {
    return { ...maker, creationKey: identity.creationKeyOf(qualifiedId('USER', sender.name)) ?? NO_KEY };
  }
  const groupIds = authentication.oidc.groupsClaim === undefined ? undefined : signIn.profile.groupIds;
  return { ...maker, ...effectiveClaims(data, { sender, claims: signIn.claims, groupIds }) };
}

/**
 * Resolves to whether the link's creator still has their rights. It rejects with a `GrpcError` (UNAVAILABLE) while the identity
 * data cannot be read.
 */
export async function hasKeptRights(maker: LinkMaker, { identity }: GatewayServices): Promise<boolean> {
  const data = await identity.current();
  const { sender, creationKey } = maker;
  if (creationKey !== undefined) {
    const exists = data.users.some(({ username }) => username === sender.name);
    if (!exists || creationKey !== (identity.creationKeyOf(qualifiedId('USER', sender.name)) ?? NO_KEY))
      return false;
  }
  const { permissions, tenants } = resolveCaller(data, maker);
  const tenantIds = new Set(tenants.map(({ id }) => id));
  return (
    maker.permissions.every((each) => isPermitted(permissions, each)) &&
    maker.tenantIds.every((id) => tenantIds.has(id))
  );
}

/** Returns only the claims that have granted rights, which keeps the link short although a token may have hundreds of groups. */
function effectiveClaims(
  data: IdentityData,
  principal: Pick<LinkMaker, 'sender' | 'claims' | 'groupIds'>,
): Pick<LinkMaker, 'claims' | 'groupIds'> {
  const { memberships, authorizations } = holdingsOfCaller(data, principal);
  const owners = new Set([
    ...memberships.map(({ memberType, memberId }) => qualifiedId(memberType, memberId)),
    ...authorizations.map(({ ownerType, ownerId }) => qualifiedId(ownerType, ownerId)),
  ]);
  const claims = new Map<string, string[]>();
  for (const { mappingRuleId, claimName, claimValue } of data.mappingRules) {
    if (!owners.has(qualifiedId('MAPPING_RULE', mappingRuleId))) continue;
    claims.set(claimName, [...(claims.get(claimName) ?? []), claimValue]);
  }
  return {
    claims: Object.fromEntries(claims),
    groupIds: principal.groupIds?.filter((id) => owners.has(qualifiedId('GROUP', id))),
  };
}
