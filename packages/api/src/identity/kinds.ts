/** The kinds of identity data: their names, their fields and their paths below `/v2` (spec 32 §3). */
import type { ContainerType, OwnerType } from '@grevy/protocol';
import { isDefaultContainer } from '@grevy/identity/default-identities';

export type IdentityType = OwnerType | ContainerType;
/** The identity types that are stored as entities. Clients are excluded, because a client is only an id. */
export type StoredType = Exclude<IdentityType, 'CLIENT'>;

export interface Identity<Type extends IdentityType = IdentityType> {
  readonly type: Type;
  readonly id: string;
}

/** A user, a group, a role, a tenant or a mapping rule as the API returns it. */
export type IdentityItem = Readonly<Record<string, string | null>>;

export interface IdentityField {
  readonly name: string;
  readonly label: string;
  readonly isRequired?: true;
}

export interface IdentityKind {
  readonly noun: string;
  /** The name of the kind in URL paths. */
  readonly plural: string;
  readonly id: IdentityField;
  readonly fields: readonly IdentityField[];
  readonly memberTypes: readonly OwnerType[];
}

const NAME: IdentityField = { name: 'name', label: 'Name' };
const GROUP_MEMBERS = ['USER', 'CLIENT', 'MAPPING_RULE'] as const;

function container(noun: string, memberTypes: readonly OwnerType[]): IdentityKind {
  const fields = [NAME, { name: 'description', label: 'Description' }];
  return { noun, plural: `${noun}s`, id: { name: `${noun}Id`, label: 'ID' }, fields, memberTypes };
}

export const IDENTITY_KINDS: Readonly<Record<IdentityType, IdentityKind>> = {
  USER: {
    noun: 'user',
    plural: 'users',
    id: { name: 'username', label: 'Username' },
    fields: [NAME, { name: 'email', label: 'Email' }],
    memberTypes: [],
  },
  CLIENT: {
    noun: 'client',
    plural: 'clients',
    id: { name: 'clientId', label: 'ID' },
    fields: [],
    memberTypes: [],
  },
  GROUP: container('group', GROUP_MEMBERS),
  ROLE: container('role', [...GROUP_MEMBERS, 'GROUP']),
  TENANT: container('tenant', [...GROUP_MEMBERS, 'GROUP', 'ROLE']),
  MAPPING_RULE: {
    noun: 'mapping rule',
    plural: 'mapping-rules',
    id: { name: 'mappingRuleId', label: 'ID' },
    fields: [
      NAME,
      { name: 'claimName', label: 'Claim', isRequired: true },
      { name: 'claimValue', label: 'Value', isRequired: true },
    ],
    memberTypes: [],
  },
};

export const STORED_TYPES: readonly StoredType[] = ['USER', 'GROUP', 'ROLE', 'TENANT', 'MAPPING_RULE'];
export const CONTAINER_TYPES: readonly ContainerType[] = ['GROUP', 'ROLE', 'TENANT'];
export const OWNER_TYPES: readonly OwnerType[] = IDENTITY_KINDS.TENANT.memberTypes;

export function isContainer(identity: Identity): identity is Identity<ContainerType> {
  return CONTAINER_TYPES.some((type) => type === identity.type);
}

export function isOwner(identity: Identity): identity is Identity<OwnerType> {
  return identity.type !== 'TENANT';
}

export function isBuiltIn(identity: Identity): boolean {
  return isContainer(identity) && isDefaultContainer(identity.type, identity.id);
}

export function isSameIdentity(one: Identity, other: Identity): boolean {
  return one.type === other.type && one.id === other.id;
}

export function idOf(type: IdentityType, item: IdentityItem): string {
  return item[IDENTITY_KINDS[type].id.name] ?? '';
}

/** Formats an identity, as in `mapping rule 'admins'`. */
export function formatIdentity({ type, id }: Identity): string {
  return `${IDENTITY_KINDS[type].noun} '${id}'`;
}

/** Returns the plural noun for a type, such as `mapping rules`. */
export function pluralOf(type: IdentityType): string {
  return `${IDENTITY_KINDS[type].noun}s`;
}

/** The path of an entity, or of a member if a container and the member are given. @throws RangeError */
export function pathOf(...identities: readonly Identity[]): string {
  return identities
    .map(({ type, id }) => {
      // URL normalization drops an empty, `.` or `..` segment, so a request to remove such a member would delete its group.
      if (/^\.{0,2}$/.test(id))
        throw new RangeError(`'${id}' cannot be the ID of a ${IDENTITY_KINDS[type].noun}`);
      return `/${IDENTITY_KINDS[type].plural}/${encodeURIComponent(id)}`;
    })
    .join('');
}

export function searchPathOf(type: IdentityType, within?: Identity<ContainerType>): string {
  return `${within === undefined ? '' : pathOf(within)}/${IDENTITY_KINDS[type].plural}/search`;
}

export const SECURITY_PATH = '/grevy/identity/security';
export const PASSWORD_PATH = '/grevy/password';

export function accessPathOf({ type, id }: Identity<OwnerType>): string {
  return `/grevy/identity/access?ownerType=${type}&ownerId=${encodeURIComponent(id)}`;
}

/** Returns the fields of a create or update request. Except for a user, an entity with a blank name gets its id as its name. */
export function fieldsOf({ type, id }: Identity, values: IdentityItem): Readonly<Record<string, string>> {
  const fields = Object.fromEntries(
    IDENTITY_KINDS[type].fields.map(({ name }) => [name, values[name] ?? '']),
  );
  return type === 'USER' || fields['name']?.trim() !== '' ? fields : { ...fields, name: id };
}
