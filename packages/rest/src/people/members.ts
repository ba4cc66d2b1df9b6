/** Who is behind a tenant, a role or a group, by the stored memberships. */
import type { IdentityData } from '@grevy/identity';
import type { ContainerType, OwnerType } from '@grevy/protocol';

export interface Members {
  readonly usernames: ReadonlySet<string>;
  readonly groupIds: ReadonlySet<string>;
}

export type Holder = readonly [type: OwnerType | ContainerType, id: string];

/** Tenants have roles as members, and both have groups, so one pass for each type finds everybody. */
const OUTERMOST_FIRST: readonly ContainerType[] = ['TENANT', 'ROLE', 'GROUP'];

/** The holders themselves and their direct and indirect members. Its cost does not depend on how many they are. */
export function membersOf({ memberships }: IdentityData, holders: readonly Holder[]): Members {
  const ids: Record<Holder[0], Set<string>> = {
    TENANT: new Set(),
    ROLE: new Set(),
    GROUP: new Set(),
    USER: new Set(),
    CLIENT: new Set(),
    MAPPING_RULE: new Set(),
  };
  for (const [type, id] of holders) ids[type].add(id);
  for (const type of OUTERMOST_FIRST) {
    for (const { containerType, containerId, memberType, memberId } of memberships)
      if (containerType === type && ids[type].has(containerId)) ids[memberType].add(memberId);
  }
  return { usernames: ids.USER, groupIds: ids.GROUP };
}

/** The groups that have at least one of these users. */
export function groupsWith(
  { memberships }: IdentityData,
  isWanted: (username: string) => boolean,
): ReadonlySet<string> {
  const ofUsers = memberships.filter(
    (each) => each.containerType === 'GROUP' && each.memberType === 'USER' && isWanted(each.memberId),
  );
  return new Set(ofUsers.map(({ containerId }) => containerId));
}
