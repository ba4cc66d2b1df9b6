/** Reads the identity data, cluster variables and global listeners of an import source through its REST searches. */
import type {
  AuthorizationResult,
  ClusterVariable,
  GlobalTaskListener,
  WholeClusterVariable,
} from '@grevy/api';
import { IDENTITY_KINDS, type IdentityItem } from '@grevy/api/identity';
import {
  CONTAINER_TYPES,
  type ContainerType,
  type IdentityEntity,
  type JsonDocument,
  VALUE_TYPES,
  wholeJson,
} from '@grevy/protocol';
import { hasPlaceholder } from '@grevy/protocol/masked-placeholder';
import type { BundleItem, Finding } from '../../bundle/bundle-item.js';
import { finding } from '../findings.js';
import { UnreadableSource } from '../../records/record-source.js';
import {
  findingsOfJobPolicies,
  JOB_POLICIES_PATH,
  type JobPolicyList,
} from '../../target/shared-data/job-policies.js';
import { findingsOfSchedules } from '../../target/shared-data/paused-schedules.js';
import { keyOf, type SourceApi, unless } from './source-api.js';

/**
 * The HTTP statuses which mean that the source does not offer a search. 403 is included because a source with an identity
 * provider stores no users, and answers a user search with that status.
 */
const CLOSED_STATUSES = [403, 404];

/**
 * The statuses with which Camunda or its proxy may reject the route of job policies, which only Grevy has. They do not stop the
 * reading.
 */
const UNKNOWN_ROUTE_STATUSES = [400, 401, 403, 404, 405, 500, 501];

export async function* sharedData(api: SourceApi, findings: Finding[]): AsyncGenerator<BundleItem, void> {
  const closed = new Set<string>();
  const search = async <Item = IdentityItem>(resource: string, kind = resource): Promise<readonly Item[]> => {
    const items = await unless(CLOSED_STATUSES, api.all<Item>(resource));
    if (items === undefined) closed.add(kind);
    return items ?? [];
  };
  for await (const entity of identities(search)) yield { kind: 'identity', entity };
  if (closed.size > 0)
    findings.push(
      finding(
        'missing-permission',
        `The source does not show its ${[...closed].join(', ')}, so they are not imported.`,
      ),
    );
  for (const row of (await api.allIfSupported<ClusterVariable>('cluster-variables')) ?? []) {
    const { name, scope } = row;
    const tenantId = scope === 'TENANT' ? (row.tenantId ?? '') : '';
    const path = `/cluster-variables/${scope === 'TENANT' ? `tenants/${encodeURIComponent(tenantId)}` : 'global'}/${encodeURIComponent(name)}`;
    const value = wholeJson((row.isTruncated ? await api.get<WholeClusterVariable>(path) : row).value);
    if (value === undefined)
      throw new UnreadableSource(`The value of the cluster variable '${name}' is not JSON.`);
    if (hasPlaceholder(value))
      throw new UnreadableSource(
        `The source masks the cluster variable '${name}'. Turn its masks off for the import.`,
      );
    // Versions before 8.10 have no metadata.
    const metadata = JSON.stringify({ ...row.metadata }) as JsonDocument;
    yield {
      kind: 'cluster-variable',
      value: VALUE_TYPES.CLUSTER_VARIABLE.value.create({
        name,
        scope,
        tenantId,
        value,
        metadata,
        kind: row.kind === 'SECRET_REFERENCE' ? row.kind : 'JSON',
      }),
    };
  }
  for (const row of (await api.allIfSupported<GlobalTaskListener>('global-task-listeners')) ?? [])
    yield { kind: 'global-listener', value: VALUE_TYPES.GLOBAL_LISTENER.value.create(row) };
  const policies = await unless(UNKNOWN_ROUTE_STATUSES, api.get<JobPolicyList>(JOB_POLICIES_PATH));
  findings.push(...findingsOfJobPolicies(policies));
  if (policies !== undefined) findings.push(...(await findingsOfSchedules((path) => api.get(path))));
}

type Search = <Item = IdentityItem>(resource: string, kind?: string) => Promise<readonly Item[]>;

async function* identities(search: Search): AsyncGenerator<IdentityEntity, void> {
  for (const row of await search('users'))
    yield { type: 'USER', value: VALUE_TYPES.USER.value.create(textsOf(row, ['username', 'name', 'email'])) };
  for (const row of await search('mapping-rules'))
    yield {
      type: 'MAPPING_RULE',
      value: { ...textsOf(row, ['mappingRuleId', 'name', 'claimName', 'claimValue']), expected: '' },
    };
  for (const containerType of CONTAINER_TYPES) {
    const { plural, id } = IDENTITY_KINDS[containerType];
    for (const row of await search(plural)) {
      const containerId = row[id.name] ?? '';
      yield {
        type: 'CONTAINER',
        value: { containerType, id: containerId, ...textsOf(row, ['name', 'description']) },
      };
      yield* memberships(search, containerType, containerId);
    }
  }
  for (const row of await search<AuthorizationResult>('authorizations')) {
    const value = VALUE_TYPES.AUTHORIZATION.value.create({
      ...row,
      authorizationKey: keyOf(row.authorizationKey),
      resourceId: row.resourceId ?? '',
      resourcePropertyName: row.resourcePropertyName ?? '',
    });
    yield { type: 'AUTHORIZATION', value };
  }
}

async function* memberships(
  search: Search,
  containerType: ContainerType,
  containerId: string,
): AsyncGenerator<IdentityEntity, void> {
  const { plural, memberTypes } = IDENTITY_KINDS[containerType];
  for (const memberType of memberTypes) {
    const members = IDENTITY_KINDS[memberType];
    const rows = await search(
      `${plural}/${encodeURIComponent(containerId)}/${members.plural}`,
      `${members.plural} of ${plural}`,
    );
    for (const row of rows)
      yield {
        type: 'MEMBERSHIP',
        value: { containerType, containerId, memberType, memberId: row[members.id.name] ?? '' },
      };
  }
}

function textsOf<const Name extends string>(row: IdentityItem, names: readonly Name[]): Record<Name, string> {
  return Object.fromEntries(names.map((name) => [name, row[name] ?? ''])) as Record<Name, string>;
}
