/** `grevy export`: reads a Grevy server as a source (spec 37 §6). */
import { type Hold, IMPORT_PATHS, type ImportStatus } from '@grevy/api';
import { DEFAULT_TENANT_ID, type IdentityEntity, keyFromText, makeKey } from '@grevy/protocol';
import type { BundleItem, Finding, SourceReading } from '../bundle/bundle-item.js';
import { ImportError } from './import-error.js';
import { readImportState } from './import-status.js';
import { lacksReadModel, type ServerConnection } from './server-connection.js';
import { readHierarchies, readMessages, readResources } from './server-state.js';
import { isBuiltIn } from './shared-data/identity-plan.js';
import { findingsOfJobPolicies, readJobPolicies } from './shared-data/job-policies.js';
import { findingsOfSchedules } from './shared-data/paused-schedules.js';
import {
  readCaller,
  readClusterVariables,
  readGlobalListeners,
  readIdentity,
  readSecuritySettings,
} from './shared-data/read-shared-data.js';

/**
 * Exports a server's state. It puts the server on hold and leaves it on hold, because the instances are about to run elsewhere.
 */
export async function* exportServer(server: ServerConnection): SourceReading {
  const status = await holdServer(server);
  const { since } = await server.json<Hold>('GET', IMPORT_PATHS.hold);
  for await (const entry of readResources(server)) yield { kind: 'resource', entry };
  for (const { partitionId } of status.partitions) {
    for await (const hierarchy of readHierarchies(server, partitionId))
      yield { kind: 'hierarchy', hierarchy };
    for await (const entry of readMessages(server, partitionId)) yield { kind: 'message', entry };
  }
  const findings = [
    ...(yield* sharedDataOfServer(server)),
    ...findingsOfJobPolicies(await readJobPolicies(server)),
    ...(await findingsOfSchedules((path) => server.json('GET', path))),
  ];
  if ((await server.json<Hold>('GET', IMPORT_PATHS.hold)).since !== since)
    throw new ImportError(
      'The hold was lifted during the export, so the state may have changed. Export again.',
    );
  return {
    reader: 'grevy',
    version: '',
    partitions: status.partitions.map(({ partitionId, position, highestKey }) => ({
      partitionId,
      lastPosition: position,
      highestKey: keyFromText(highestKey) ?? makeKey(partitionId, 0),
    })),
    routingPartitionCount: status.routingPartitionCount,
    findings,
  };
}

/** Lifts the hold that an export has put on the server, and returns whether there was such a hold. */
export async function liftHold(server: ServerConnection): Promise<boolean> {
  if ((await readImportState(server)).phase !== 'exporting') return false;
  await server.json('POST', IMPORT_PATHS.lift);
  return true;
}

async function holdServer(server: ServerConnection): Promise<ImportStatus> {
  const before = await readImportState(server);
  if (before.phase === 'importing') {
    if (before.isComplete) return before.status;
    throw new ImportError('The server has an incomplete import, so it cannot be exported.');
  }
  requireEndedBatchOperations(before.status);
  const status = await server.json<ImportStatus>('POST', IMPORT_PATHS.hold);
  requireEndedBatchOperations(status);
  return status;
}

function requireEndedBatchOperations({ partitions }: ImportStatus): void {
  if (partitions.every(({ unfinishedBatchOperations }) => unfinishedBatchOperations === 0)) return;
  throw new ImportError(
    'A batch operation has not ended, and an export does not move it. Let it end, or cancel it.',
  );
}

async function* sharedDataOfServer(server: ServerConnection): AsyncGenerator<BundleItem, readonly Finding[]> {
  const settings = await readSecuritySettings(server);
  const identity = await readIdentity(server, settings);
  for (const entity of identity) if (!isBuiltIn(entity)) yield { kind: 'identity', entity };
  try {
    for (const value of await readClusterVariables(server)) yield { kind: 'cluster-variable', value };
    for (const value of await readGlobalListeners(server)) yield { kind: 'global-listener', value };
  } catch (error) {
    if (!lacksReadModel(error)) throw error;
    const reason = `Cluster variables, global listeners and job policies could not be read: ${error.message}`;
    return [
      {
        kind: 'unread-settings',
        verdict: 'derived',
        reason,
        remedy: 'Create them on the new server before releasing the import.',
      },
    ];
  }
  return settings.checksTenants ? findingsOfHiddenTenants(server, identity) : [];
}

/** Reports the tenants that the caller is not a member of. Searches show only the caller's tenants, even to an administrator. */
async function findingsOfHiddenTenants(
  server: ServerConnection,
  identity: readonly IdentityEntity[],
): Promise<readonly Finding[]> {
  const { tenants } = await readCaller(server);
  const own = new Set([DEFAULT_TENANT_ID, ...tenants.map(({ tenantId }) => tenantId)]);
  const hidden = identity.flatMap(({ type, value }) =>
    type === 'CONTAINER' && value.containerType === 'TENANT' && !own.has(value.id) ? [value.id] : [],
  );
  if (hidden.length === 0) return [];
  const reason = `The cluster variables and job policies of the tenants ${hidden.join(', ')} could not be read.`;
  return [
    { kind: 'hidden-tenants', verdict: 'derived', reason, remedy: 'Export as a member of these tenants.' },
  ];
}
