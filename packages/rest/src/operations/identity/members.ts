/** The members of groups, roles and tenants (spec 32 §3, §4). */
import {
  clientMemberResource,
  groupMemberResource,
  pageOf,
  type Resource,
  userMemberResource,
} from '@grevy/api';
import { CONTAINER_LISTS } from '@grevy/gateway';
import { changeMembership } from '@grevy/gateway/commands/change-identity';
import type { IdentityData } from '@grevy/identity';
import { type ContainerType, OWNER_TYPES, type OwnerType, perResource } from '@grevy/protocol';
import { optionalJsonBody } from '../../http/request-body.js';
import { IDENTITY_KINDS, isVisible, readableRows, rowOf } from '../../identity/identity-kinds.js';
import { searchInMemory } from '../../identity/search-in-memory.js';
import { type Operation, operation } from '../../operation.js';
import { ok } from '../../response.js';
import { identityDataFor, nounOf, parameterOf, unknown } from './reading.js';
import { commandOperation } from '../../command-operation.js';

interface MemberKind {
  readonly plural: string;
  readonly idName: string;
  readonly resource: Resource;
}

const MEMBER_KINDS: Readonly<Record<OwnerType, MemberKind>> = {
  USER: { ...IDENTITY_KINDS.USER, resource: userMemberResource },
  CLIENT: { plural: 'clients', idName: 'clientId', resource: clientMemberResource },
  GROUP: { ...IDENTITY_KINDS.GROUP, resource: groupMemberResource },
  MAPPING_RULE: IDENTITY_KINDS.MAPPING_RULE,
  ROLE: IDENTITY_KINDS.ROLE,
};

export const MEMBER_OPERATIONS: readonly Operation[] = [
  ...(['USER', 'CLIENT', 'MAPPING_RULE'] as const).flatMap((type) => operationsOf('GROUP', type)),
  ...(['USER', 'CLIENT', 'MAPPING_RULE', 'GROUP'] as const).flatMap((type) => operationsOf('ROLE', type)),
  ...OWNER_TYPES.flatMap((type) => operationsOf('TENANT', type)),
  search('GROUP', 'ROLE', rolesOfGroup),
];

function operationsOf(containerType: ContainerType, memberType: OwnerType): readonly Operation[] {
  const containerIdName = IDENTITY_KINDS[containerType].idName;
  const memberIdName = MEMBER_KINDS[memberType].idName;
  const change = (method: 'PUT' | 'DELETE', summary: string) =>
    commandOperation({
      method,
      path: `${pathOf(containerType, memberType)}/{${memberIdName}}`,
      summary,
      command: changeMembership,
      permission: `${containerType}.UPDATE`,
      resourceId: ({ path }) => parameterOf(path, containerIdName),
      request: ({ path }) => ({
        intent: method === 'PUT' ? ('CREATE' as const) : ('DELETE' as const),
        containerType,
        containerId: parameterOf(path, containerIdName),
        memberType,
        memberId: parameterOf(path, memberIdName),
      }),
    });
  const membersOf = ({ memberships }: IdentityData, containerId: string) =>
    memberships
      .filter((each) => each.containerType === containerType && each.containerId === containerId)
      .filter((each) => each.memberType === memberType)
      .map(({ memberId }) => memberId);
  return [
    search(containerType, memberType, membersOf),
    change('PUT', `Add ${nounOf(memberType)} to ${nounOf(containerType)}`),
    change('DELETE', `Remove ${nounOf(memberType)} from ${nounOf(containerType)}`),
  ];
}

/** Returns the IDs of the roles of which the group is a member. */
function rolesOfGroup({ memberships }: IdentityData, groupId: string): readonly string[] {
  return memberships
    .filter(
      (each) => each.containerType === 'ROLE' && each.memberType === 'GROUP' && each.memberId === groupId,
    )
    .map(({ containerId }) => containerId);
}

function search(
  containerType: ContainerType,
  memberType: OwnerType,
  idsOf: (data: IdentityData, containerId: string) => readonly string[],
): Operation {
  const { plural, idName, resource } = MEMBER_KINDS[memberType];
  const containerIdIn = (path: unknown) => parameterOf(path, IDENTITY_KINDS[containerType].idName);
  // Roles and mapping rules are returned with all their fields, so listing them needs their own read permission.
  const wholeType = memberType === 'ROLE' || memberType === 'MAPPING_RULE' ? memberType : undefined;
  return operation({
    method: 'POST',
    path: `${pathOf(containerType, memberType)}/search`,
    summary: `Search the ${plural.replace('-', ' ')} of ${nounOf(containerType)}`,
    writes: false,
    permission: wholeType === undefined ? `${containerType}.READ` : perResource(`${wholeType}.READ`),
    resourceId: ({ path }) => containerIdIn(path),
    body: optionalJsonBody(resource.searchRequest),
    response: ok(pageOf(resource.searchResult)),
    handle: async ({ path, body }, call) => {
      const containerId = containerIdIn(path);
      const data = await identityDataFor(call);
      const exists = data[CONTAINER_LISTS[containerType]].some(({ id }) => id === containerId);
      if (!exists || !isVisible(containerType, containerId, call.access))
        throw unknown(containerType, containerId);
      const ids = new Set(idsOf(data, containerId));
      const rows =
        wholeType === undefined
          ? [...ids].map((id) => rowOf(id, { [idName]: id }))
          : readableRows(wholeType, data, call.access).filter(({ id }) => ids.has(id));
      return searchInMemory(rows, body);
    },
  });
}

function pathOf(containerType: ContainerType, memberType: OwnerType): string {
  const { plural, idName } = IDENTITY_KINDS[containerType];
  return `/${plural}/{${idName}}/${MEMBER_KINDS[memberType].plural}`;
}
