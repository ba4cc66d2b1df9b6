/** Reads the identity data, cluster variables and global listeners of a Grevy server. No response has a password hash. */
import type {
  AuthorizationResult,
  ClusterVariable,
  GlobalTaskListener,
  HeldReadyRole,
  Items,
  MappingRuleResult,
  SecuritySettings,
  UserResult,
} from '@grevy/api';
import { IDENTITY_KINDS, type IdentityItem, idOf, searchPathOf, SECURITY_PATH } from '@grevy/api/identity';
import { entityOfAssignment } from '@grevy/identity';
import {
  CONTAINER_TYPES,
  type ContainerType,
  type IdentityEntity,
  type JsonDocument,
  type JsonText,
  keyFromText,
  NO_KEY,
  VALUE_TYPES,
} from '@grevy/protocol';
import type { ServerConnection } from '../server-connection.js';
import type { SharedData } from './shared-data.js';

export function readSecuritySettings(server: ServerConnection): Promise<SecuritySettings> {
  return server.json('GET', SECURITY_PATH);
}

interface Caller {
  /** The name of the calling user or client. */
  readonly username: string;
  readonly tenants: readonly { readonly tenantId: string }[];
}

export function readCaller(server: ServerConnection): Promise<Caller> {
  return server.json('GET', '/authentication/me');
}

/** Reads all identity data of a server, including the default roles with their authorizations, and the default tenant. */
export async function readIdentity(
  server: ServerConnection,
  { storesUsers }: SecuritySettings,
): Promise<readonly IdentityEntity[]> {
  const entities: IdentityEntity[] = [];
  for (const { username, name, email } of storesUsers ? await server.search<UserResult>('/users/search') : [])
    entities.push({
      type: 'USER',
      value: VALUE_TYPES.USER.value.create({ username, name: name ?? '', email: email ?? '' }),
    });
  for (const rule of await server.search<MappingRuleResult>('/mapping-rules/search'))
    entities.push({ type: 'MAPPING_RULE', value: VALUE_TYPES.MAPPING_RULE.value.create(rule) });
  for (const containerType of CONTAINER_TYPES)
    for await (const entity of readContainers(server, containerType)) entities.push(entity);
  for (const found of await server.search<AuthorizationResult>('/authorizations/search')) {
    const value = VALUE_TYPES.AUTHORIZATION.value.create({
      ...found,
      authorizationKey: keyFromText(found.authorizationKey) ?? NO_KEY,
      resourceId: found.resourceId ?? '',
      resourcePropertyName: found.resourcePropertyName ?? '',
    });
    entities.push({ type: 'AUTHORIZATION', value });
  }
  const { items } = await server.json<Items<HeldReadyRole>>('GET', '/grevy/ready-roles');
  // Skip a predefined role if some of its permissions were revoked, because assigning the role again would restore those
  // permissions. The permissions that remain were added above as single authorizations.
  for (const held of items.filter(({ isComplete }) => isComplete))
    for (const scope of held.scopes) entities.push(entityOfAssignment({ ...held, scope }));
  return entities;
}

async function* readContainers(
  server: ServerConnection,
  containerType: ContainerType,
): AsyncGenerator<IdentityEntity> {
  for (const row of await server.search<IdentityItem>(searchPathOf(containerType))) {
    const id = idOf(containerType, row);
    yield {
      type: 'CONTAINER',
      value: { containerType, id, name: row['name'] ?? '', description: row['description'] ?? '' },
    };
    for (const memberType of IDENTITY_KINDS[containerType].memberTypes) {
      for (const member of await server.search<IdentityItem>(
        searchPathOf(memberType, { type: containerType, id }),
      )) {
        const memberId = idOf(memberType, member);
        yield { type: 'MEMBERSHIP', value: { containerType, containerId: id, memberType, memberId } };
      }
    }
  }
}

export async function readClusterVariables(
  server: ServerConnection,
): Promise<SharedData['clusterVariables']> {
  const found = await server.search<ClusterVariable>('/cluster-variables/search?truncateValues=false');
  return found.map(({ name, value, scope, tenantId, metadata, kind }) =>
    // The casts are safe, because the API returns the JSON text that the engine has stored.
    VALUE_TYPES.CLUSTER_VARIABLE.value.create({
      name,
      value: value as JsonText,
      scope,
      kind,
      tenantId: tenantId ?? '',
      metadata: JSON.stringify(metadata) as JsonDocument,
    }),
  );
}

export async function readGlobalListeners(server: ServerConnection): Promise<SharedData['globalListeners']> {
  const found = await server.search<GlobalTaskListener>('/global-task-listeners/search');
  return found.map((listener) => VALUE_TYPES.GLOBAL_LISTENER.value.create(listener));
}
