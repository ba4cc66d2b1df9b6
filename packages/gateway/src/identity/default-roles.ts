/** The default roles with their authorizations, and the default tenant (spec 32 §3.3). */
import { type Authorization, DEFAULT_ROLE_IDS, type DefaultRoleId, type IdentityData } from '@grevy/identity';
import {
  ANY_RESOURCE,
  DEFAULT_TENANT_ID,
  type PermissionOn,
  type PermissionType,
  RESOURCE_PERMISSIONS,
  type ResourceType,
  USER_TASK_PROPERTIES,
} from '@grevy/protocol';

type Grant = Pick<Authorization, 'resourceType' | 'resource' | 'permissionTypes'>;

// The cast is safe, because the keys of `RESOURCE_PERMISSIONS` are exactly the resource types.
export const RESOURCE_TYPES = Object.keys(RESOURCE_PERMISSIONS) as readonly ResourceType[];

function onAll<Type extends ResourceType>(
  resourceType: Type,
  ...permissionTypes: PermissionOn<Type>[]
): Grant {
  return { resourceType, resource: { id: ANY_RESOURCE }, permissionTypes };
}

function onEverything(isGranted: (permission: PermissionType) => boolean): readonly Grant[] {
  return RESOURCE_TYPES.map((resourceType) => {
    const all: readonly PermissionType[] = RESOURCE_PERMISSIONS[resourceType];
    return onAll(resourceType, ...all.filter(isGranted));
  }).filter(({ permissionTypes }) => permissionTypes.length > 0);
}

const DEFAULT_ROLES: Readonly<Record<DefaultRoleId, readonly [name: string, grants: readonly Grant[]]>> = {
  admin: ['Admin', onEverything(() => true)],
  'readonly-admin': ['Readonly Admin', onEverything((each) => each.startsWith('READ'))],
  connectors: [
    'Connectors',
    [
      onAll(
        'PROCESS_DEFINITION',
        'READ_PROCESS_DEFINITION',
        'CREATE_PROCESS_INSTANCE',
        'READ_PROCESS_INSTANCE',
        'UPDATE_PROCESS_INSTANCE',
      ),
      onAll('MESSAGE', 'CREATE'),
      onAll('DOCUMENT', 'CREATE', 'READ', 'DELETE'),
      // An inbound connector must read secrets itself, because it has no job that could deliver them.
      onAll('SECRET', 'READ', 'REVEAL'),
    ],
  ],
  rpa: ['RPA', [onAll('RESOURCE', 'READ'), onAll('PROCESS_DEFINITION', 'UPDATE_PROCESS_INSTANCE')]],
  'app-integrations': [
    'App Integrations',
    [
      onAll(
        'PROCESS_DEFINITION',
        'READ_PROCESS_DEFINITION',
        'CREATE_PROCESS_INSTANCE',
        'READ_PROCESS_INSTANCE',
        'UPDATE_PROCESS_INSTANCE',
        'READ_USER_TASK',
        'UPDATE_USER_TASK',
        'CLAIM_USER_TASK',
        'COMPLETE_USER_TASK',
      ),
      onAll('DOCUMENT', 'CREATE'),
    ],
  ],
  'task-worker': [
    'Task Worker',
    [
      ...USER_TASK_PROPERTIES.map((property) => ({
        ...onAll('USER_TASK', 'READ', 'CLAIM', 'COMPLETE'),
        resource: { property },
      })),
      // A task's form may upload and display documents.
      onAll('DOCUMENT', 'CREATE', 'READ'),
    ],
  ],
};

/**
 * Grants that later releases added. A default authorization's key is its index, so these come last to keep the released keys
 * unchanged.
 */
const ADDED_GRANTS: readonly (readonly [DefaultRoleId, Grant])[] = [
  // Inbound connectors read their stored credentials from cluster variables.
  ['connectors', onAll('CLUSTER_VARIABLE', 'READ')],
];

const GRANTS = [
  ...DEFAULT_ROLE_IDS.flatMap((id) => DEFAULT_ROLES[id][1].map((grant) => [id, grant] as const)),
  ...ADDED_GRANTS,
];

/** The built-in identity data, which every cluster has even if nothing is stored. */
export const DEFAULT_IDENTITY_DATA: IdentityData = {
  users: [],
  groups: [],
  roles: DEFAULT_ROLE_IDS.map((id) => ({ id, name: DEFAULT_ROLES[id][0], description: '' })),
  tenants: [{ id: DEFAULT_TENANT_ID, name: 'Default', description: '' }],
  mappingRules: [],
  roleAssignments: [],
  memberships: DEFAULT_ROLE_IDS.map((memberId) => ({
    containerType: 'TENANT',
    containerId: DEFAULT_TENANT_ID,
    memberType: 'ROLE',
    memberId,
  })),
  authorizations: GRANTS.map(([ownerId, grant], index) => ({
    ...grant,
    ownerType: 'ROLE',
    ownerId,
    // These keys cannot collide with stored ones, because partitions never generate keys this small.
    authorizationKey: String(index + 1),
  })),
};
