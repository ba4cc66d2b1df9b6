/**
 * A snapshot of the directory of people, which has names and memberships, and decides who may see them (ADR 302). It combines
 * stored users with people who have signed in at an identity provider. It is never used for a caller's own rights.
 */
import type { IdentityData, User } from '@grevy/identity';
import { type Access, isPermitted, type PersonValue } from '@grevy/protocol';
import { areGroupsClaimed } from '../auth/authentication-settings.js';
import { isSameAddress, repeatsAddress } from '../auth/unverified-email.js';
import type { GatewaySettings } from '../settings.js';
import { areUsersStored } from '../identity/management-rules.js';
import { type Holder, MembershipGraph } from './membership-graph.js';

export type PersonType = 'USER' | 'GROUP';
export type PeopleSettings = Pick<GatewaySettings, 'authentication' | 'multiTenancyEnabled' | 'identityData'>;

export class PeopleDirectory {
  readonly #users: ReadonlyMap<string, User>;
  readonly #groupNames: ReadonlyMap<string, string>;
  /** The IDs of the users and groups that occur anywhere in the identity data, including memberships and authorizations. */
  readonly #mentioned: Readonly<Record<PersonType, Set<string>>>;
  readonly #claimedGroupIds = new Set<string>();
  readonly #memberships = new MembershipGraph();

  /**
   * Creates the directory of people.
   * @param remembered the people who have signed in at an identity provider, by username
   */
  constructor(
    readonly data: IdentityData,
    readonly remembered: ReadonlyMap<string, PersonValue>,
    private readonly settings: PeopleSettings,
  ) {
    this.#users = new Map(data.users.map((user) => [user.username, user]));
    this.#groupNames = new Map(data.groups.map(({ id, name }) => [id, name]));
    this.#mentioned = { USER: new Set(this.#users.keys()), GROUP: new Set(this.#groupNames.keys()) };
    for (const [type, id] of [
      ...data.memberships.map(({ memberType, memberId }): Holder => [memberType, memberId]),
      ...data.authorizations.map(({ ownerType, ownerId }): Holder => [ownerType, ownerId]),
    ])
      if (type === 'USER' || type === 'GROUP') this.#mentioned[type].add(id);
    this.#addStoredMemberships();
    this.#addRememberedMemberships();
  }

  /** Whether the directory has everybody who can sign in. That is only so with passwords, where every user is stored. */
  get isComplete(): boolean {
    return this.settings.authentication.mode === 'basic';
  }

  /** Whether a person is marked as having left. Such a person keeps a display name, but gets neither mail nor tasks. */
  hasLeft(username: string): boolean {
    return (this.remembered.get(username)?.leftAt ?? 0) > 0;
  }

  /**
   * Whether a username belongs to nobody who has signed in at the identity provider. That a role or a task names it proves nothing,
   * because it may be a person's name or address instead of their username.
   */
  isUnknownAtProvider(username: string): boolean {
    return !areUsersStored(this.settings.authentication) && !this.remembered.has(username);
  }

  /** Returns the IDs of the users or groups that are stored, named by the identity data or seen at a sign-in, except those who have left. */
  ids(type: PersonType): ReadonlySet<string> {
    if (this.isComplete) return new Set((type === 'USER' ? this.#users : this.#groupNames).keys());
    if (type === 'GROUP') return new Set([...this.#mentioned.GROUP, ...this.#claimedGroupIds]);
    return this.#present([...this.#mentioned.USER, ...this.remembered.keys()]);
  }

  nameOf(type: PersonType, id: string): string | null {
    if (type === 'GROUP') return this.#groupNames.get(id) || null;
    return this.remembered.get(id)?.name || this.#users.get(id)?.name || null;
  }

  /** Returns a user's e-mail address for display. To send mail, use `trustedAddressesOf`. */
  emailOf(username: string): string | null {
    return this.remembered.get(username)?.email || this.#users.get(username)?.email || null;
  }

  /**
   * Returns the strings that may be trusted as the user's e-mail address, best first. Their syntax is not checked. The username
   * itself is trusted only if a user task or the identity data mentions it, because people may be able to choose any address as
   * their username.
   * @param isNamed whether a user task mentions the username
   */
  trustedAddressesOf(username: string, isNamed: boolean): readonly string[] {
    const user = this.#users.get(username);
    // If users sign in with passwords, the server knows all of them, so an unknown username gets no mail. Without this rule, a
    // process variable could make the server send mail to a stranger.
    if (user === undefined && this.isComplete) return [];
    const person = this.remembered.get(username);
    const { email = '', emailStatus = 'UNKNOWN' } = person === undefined ? {} : this.#asConfigured(person);
    const isTrusted =
      emailStatus === 'VERIFIED' || this.settings.identityData?.trustsUnverifiedEmail === true;
    const isDisputed = emailStatus === 'UNVERIFIED' && isSameAddress(email, username);
    const isGiven = isNamed || this.#mentioned.USER.has(username);
    return [isTrusted ? email : [], user?.email ?? [], isGiven && !isDisputed ? username : []].flat();
  }

  /**
   * Returns the users among `holders`, and the direct and indirect members of the groups, roles and other holders. Users who have
   * left are omitted.
   */
  usersOf(holders: readonly Holder[]): ReadonlySet<string> {
    return this.#present([...this.#memberships.reach(holders, 'members', 'USER')]);
  }

  hasTenant(holder: Holder, tenantId: string): boolean {
    return !this.settings.multiTenancyEnabled || this.containersOf(holder, 'TENANT').includes(tenantId);
  }

  /**
   * Returns a user's groups and tenants, which decide whether someone with the role `clerk` may assign a task to that user.
   * `tenantIds` is undefined if tenants are not to be checked.
   */
  assigneeOf(username: string): {
    readonly groupIds: readonly string[];
    readonly tenantIds: readonly string[] | undefined;
  } {
    const { authentication, multiTenancyEnabled } = this.settings;
    const user: Holder = ['USER', username];
    // The tenants of a user who has never signed in are unknown, because the user's first token could grant any tenant.
    const isStranger =
      !this.isComplete &&
      (areGroupsClaimed(authentication) || this.data.mappingRules.length > 0) &&
      !this.remembered.has(username) &&
      !this.#mentioned.USER.has(username);
    return {
      groupIds: this.containersOf(user, 'GROUP'),
      tenantIds: multiTenancyEnabled && !isStranger ? this.containersOf(user, 'TENANT') : undefined,
    };
  }

  /**
   * Returns a test of whether a caller may see the ID and name of a user or group. A group shares a tenant with the caller if the
   * group or one of its users has that tenant.
   * @param ownGroupIds the caller's groups, which may come from a token
   */
  visibilityFor(
    { tenants, sender, permissions }: Access,
    ownGroupIds: readonly string[],
  ): (type: PersonType, id: string) => boolean {
    const isUser = sender?.kind === 'user';
    const mayRead = (type: PersonType, id: string) => isUser || isPermitted(permissions, `${type}.READ`, id);
    if (tenants.kind === 'all') return mayRead;
    const hasOwnTenant = (holder: Holder) =>
      this.containersOf(holder, 'TENANT').some((id) => tenants.tenantIds.includes(id));
    const sharesTenant = (type: PersonType, id: string): boolean => {
      if (hasOwnTenant([type, id])) return true;
      if (type === 'USER') return isUser && sender.name === id;
      return (
        ownGroupIds.includes(id) ||
        [...this.usersOf([[type, id]])].some((each) => hasOwnTenant(['USER', each]))
      );
    };
    return (type, id) => mayRead(type, id) && sharesTenant(type, id);
  }

  containersOf(holder: Holder, type: 'GROUP' | 'TENANT' | 'MAPPING_RULE'): readonly string[] {
    return [...this.#memberships.reach([holder], 'containers', type)];
  }

  /**
   * Applies the setting `ignoresEmailVerified` to a person's entry. The stored entry keeps the verification status that the
   * identity provider reported, so that the setting can be turned off again.
   */
  #asConfigured(person: PersonValue): PersonValue {
    return this.settings.identityData?.ignoresEmailVerified === true
      ? { ...person, emailStatus: 'VERIFIED' }
      : person;
  }

  #present(usernames: readonly string[]): ReadonlySet<string> {
    return new Set(usernames.filter((username) => !this.hasLeft(username)));
  }

  /**
   * Adds the stored memberships, by the same rules as when a caller is authenticated. Stored group members are ignored if groups
   * come from a token claim. The authentication mode `identity` ignores all stored memberships.
   */
  #addStoredMemberships(): void {
    const { authentication } = this.settings;
    if (authentication.mode === 'identity') return;
    for (const { containerType, containerId, memberType, memberId } of this.data.memberships) {
      if (containerType !== 'GROUP' || !areGroupsClaimed(authentication))
        this.#memberships.add([containerType, containerId], [memberType, memberId]);
    }
  }

  /**
   * Adds the memberships that were remembered from people's sign-ins. They may have been stored under other authentication
   * settings, so only the fields that the current settings use are read.
   */
  #addRememberedMemberships(): void {
    const { authentication } = this.settings;
    const ruleIds = new Map(this.data.mappingRules.map((rule) => [textOfClaim(rule), rule.mappingRuleId]));
    for (const person of this.remembered.values()) {
      const { username, groupIds, tenantIds } = person;
      const user: Holder = ['USER', username];
      for (const id of areGroupsClaimed(authentication) ? groupIds : []) {
        this.#claimedGroupIds.add(id);
        this.#memberships.add(['GROUP', id], user);
      }
      for (const id of authentication.mode === 'identity' || this.hasLeft(username) ? tenantIds : [])
        this.#memberships.add(['TENANT', id], user);
      for (const id of trustedClaimsOf(this.#asConfigured(person)).flatMap(
        (claim) => ruleIds.get(textOfClaim(claim)) ?? [],
      ))
        this.#memberships.add(['MAPPING_RULE', id], user);
    }
  }
}

/**
 * Returns a person's mapped claims, without any that contain an unverified e-mail address. Such a claim may have been stored
 * before the address was known to be unverified, or without that check.
 */
function trustedClaimsOf({ mappedClaims, email, emailStatus }: PersonValue): PersonValue['mappedClaims'] {
  if (emailStatus !== 'UNVERIFIED') return mappedClaims;
  return mappedClaims.filter(({ claimName, claimValue }) => !repeatsAddress(claimName, claimValue, email));
}

function textOfClaim({ claimName, claimValue }: PersonValue['mappedClaims'][number]): string {
  return JSON.stringify([claimName, claimValue]);
}
