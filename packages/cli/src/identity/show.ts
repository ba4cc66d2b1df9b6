/** Shows a user, a group, a role, a tenant or a mapping rule: its fields, members and memberships, and what it may do. */
import type { AuthorizationResult, OwnerAccess } from '@grevy/api';
import {
  containerOf,
  formatIdentity,
  formatPermissions,
  formatResource,
  grantOf,
  type Identity,
  IDENTITY_KINDS,
  type IdentityItem,
  isBuiltIn,
  isContainer,
  isOwner,
  isSameIdentity,
  memberOf,
  type Membership,
  pathOf,
} from '@grevy/api/identity';
import { type RestClient, undefinedIfRejected } from '../rest/rest-client.js';
import { formatText } from '../terminal/format-text.js';
import { lineWidth, type OutputOptions, printResult } from '../terminal/output.js';
import { type Column, tableText } from '../terminal/table.js';
import { accessOf, INCOMPLETE_ACCESS, warnIfUnchecked } from './authorizations.js';
import { formatReadyRoles } from './ready-roles.js';
import { formatMembers, membersOf } from './members.js';
import { formatPerson, hasProvider, personNamed } from './people.js';

export async function show(identity: Identity, rest: RestClient, options: OutputOptions): Promise<void> {
  const person =
    identity.type === 'USER' && (await hasProvider(rest)) ? await personNamed(identity.id, rest) : undefined;
  const item = person === undefined ? await rest.send<IdentityItem>('GET', pathOf(identity)) : {};
  const members = isContainer(identity) ? await membersOf(identity, rest) : undefined;
  const access = isOwner(identity)
    ? await accessOf(identity, rest).catch(undefinedIfRejected(403))
    : undefined;
  const sections = [
    person === undefined ? formatFields(identity, item) : formatPerson(person),
    ...(members === undefined ? [] : [formatMembers(members)]),
    ...(isOwner(identity) ? formatAccess(identity, access) : []),
  ];
  printResult(options, sections.join('\n\n'), { ...item, ...person, members, ...access });
  await warnIfUnchecked(rest, options);
}

function formatFields(identity: Identity, item: IdentityItem): string {
  const { id, fields } = IDENTITY_KINDS[identity.type];
  const lines = [id, ...fields]
    .filter(({ name }) => (item[name] ?? '') !== '')
    .map(({ name, label }) => `${label}: ${formatText(item[name] ?? '')}`);
  return [...lines, ...(isBuiltIn(identity) ? ['Built in: it cannot be changed or deleted.'] : [])].join(
    '\n',
  );
}

function formatAccess(identity: Identity, access: OwnerAccess | undefined): readonly string[] {
  if (access === undefined)
    return ['Memberships and permissions are shown to those who may read authorizations.'];
  const { memberships, readyRoles, authorizations, isIncomplete } = access;
  const through = (holder: Identity) => (isSameIdentity(holder, identity) ? '' : formatIdentity(holder));
  const membershipColumns: readonly Column<Membership>[] = [
    { title: 'MEMBER OF', cell: (row) => formatIdentity(containerOf(row)) },
    { title: 'THROUGH', cell: (row) => through(memberOf(row)) },
  ];
  const permissionColumns: readonly Column<AuthorizationResult>[] = [
    { title: 'ON', cell: (row) => formatResource(row.resourceType, grantOf(row).resource) },
    { title: 'THROUGH', cell: (row) => through(grantOf(row).owner) },
    { title: 'MAY', cell: (row) => formatPermissions(row.resourceType, row.permissionTypes) },
  ];
  return [
    ...(memberships.length === 0 ? [] : [tableText(membershipColumns, memberships, lineWidth())]),
    ...(readyRoles.length === 0 ? [] : [formatReadyRoles(identity, readyRoles)]),
    authorizations.length === 0
      ? 'No permissions.'
      : tableText(permissionColumns, authorizations, lineWidth()),
    ...(isIncomplete ? [INCOMPLETE_ACCESS] : []),
  ];
}
