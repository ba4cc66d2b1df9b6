/** Checks whether a server can import a bundle (spec 37 §3). */
import { CONTAINER_TYPES, qualifiedId } from '@grevy/protocol';
import { type Bundle, readWhole } from '../../bundle/bundle.js';
import type { Finding } from '../../bundle/bundle-item.js';
import { problemOfStore } from '../documents.js';
import { type ImportCounts, importIdOf, type ImportState } from '../import-status.js';
import type { ServerConnection } from '../server-connection.js';
import { readCaller, readSecuritySettings } from '../shared-data/read-shared-data.js';
import type { Conflict } from '../shared-data/shared-data.js';
import type { WholePlan } from '../shared-data/shared-data-plan.js';

const ABORT = 'End that import with "grevy import abort", which deletes what it has imported.';

export function findingsOfState(
  bundle: Bundle,
  counts: ImportCounts,
  state: ImportState,
): readonly Finding[] {
  const findings: Finding[] = [];
  const reject = (kind: string, reason: string, remedy: string) =>
    findings.push({ kind, verdict: 'rejected', reason, remedy });
  const { phase, status } = state;
  const isSameBundle = state.bundleId === bundle.id;
  const needed = bundle.source.partitions.length;
  if (status.partitions.length < needed) {
    reject(
      'too-few-partitions',
      `The source has ${needed} partitions, but the server has ${status.partitions.length}.`,
      `Start the server on a new data directory with ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT=${needed}.`,
    );
  }
  if (phase === 'exporting') {
    reject(
      'other-hold',
      'The server is on hold for an export, so it may be the source.',
      'Check --rest-address.',
    );
  } else if (phase === 'importing' && !isSameBundle) {
    reject('other-import', 'The server is importing another bundle.', ABORT);
  } else if (phase === 'importing' && state.importId !== importIdOf(bundle.id, counts)) {
    reject(
      'other-import',
      'The server is importing this bundle with other skipped keys.',
      `Give the same --skip as before. ${ABORT.replace('End', 'Or end')}`,
    );
  } else if (phase !== 'importing' && !status.partitions.every(({ isEmpty }) => isEmpty)) {
    if (isSameBundle)
      reject(
        'already-released',
        'The server has imported and released this bundle.',
        'Nothing is left to do.',
      );
    else {
      reject(
        'server-not-empty',
        'The server has had definitions, instances or messages.',
        'Import into a server with a new data directory, and deploy nothing before releasing the import.',
      );
    }
  }
  return findings;
}

/**
 * Checks that the server and the caller can use the bundle's tenants.
 * @param tenantIds the tenants other than the default tenant
 */
export async function findingsOfTenants(
  server: ServerConnection,
  bundle: Bundle,
  tenantIds: readonly string[],
): Promise<readonly Finding[]> {
  if (tenantIds.length === 0) return [];
  const { checksTenants, ownMemberships } = await readSecuritySettings(server);
  if (!checksTenants) {
    const reason = `The bundle has the tenants ${tenantIds.join(', ')}, but the server has multi-tenancy disabled.`;
    const remedy = 'Enable multi-tenancy, or clients reach only the default tenant.';
    return [{ kind: 'multi-tenancy-disabled', verdict: 'derived', reason, remedy }];
  }
  // Find the tenants that the importing user can access. The memberships in the import bundle count too, because they will exist
  // on the server by the time the instances are imported.
  const { username, tenants } = await readCaller(server);
  const own = new Set([
    qualifiedId('USER', username),
    qualifiedId('CLIENT', username),
    ...ownMemberships.map(({ containerType, containerId }) => qualifiedId(containerType, containerId)),
    ...tenants.map(({ tenantId }) => qualifiedId('TENANT', tenantId)),
  ]);
  const memberships = (await readWhole(bundle, 'identity')).flatMap(({ type, value }) =>
    type === 'MEMBERSHIP' ? [value] : [],
  );
  for (const type of CONTAINER_TYPES) {
    for (const { containerType, containerId, memberType, memberId } of memberships)
      if (containerType === type && own.has(qualifiedId(memberType, memberId)))
        own.add(qualifiedId(type, containerId));
  }
  return tenantIds
    .filter((tenantId) => !own.has(qualifiedId('TENANT', tenantId)))
    .map((tenantId) => ({
      kind: 'tenant-access',
      verdict: 'rejected',
      reason: `You are not a member of the tenant '${tenantId}', and the bundle does not make you one.`,
      remedy: 'Run "grevy tenant create ID" and "grevy tenant add ID --role admin".',
    }));
}

export async function findingsOfStores(
  server: ServerConnection,
  storeIds: ReadonlySet<string>,
): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  for (const storeId of storeIds) {
    const reason = await problemOfStore(server, storeId);
    const remedy = 'Configure a document store with this id, because the references in variables name it.';
    if (reason !== undefined)
      findings.push({ kind: 'document', verdict: 'derived', reason: `${reason}.`, remedy });
  }
  return findings;
}

export function findingsOfPlan({ conflicts, leavesNoAdministrator }: WholePlan): readonly Finding[] {
  const noAdministrator: Finding = {
    kind: 'no-administrator',
    verdict: 'derived',
    reason:
      "The role 'admin' of the server has no member, and imported users have no password, so nobody could sign in as an administrator.",
    remedy: 'Create an administrator first. An import keeps the passwords of existing users.',
  };
  return [...conflicts.map(findingOfConflict), ...(leavesNoAdministrator ? [noAdministrator] : [])];
}

export function findingOfConflict({ kind, subject, reason }: Conflict): Finding {
  const remedy = 'Remove the cause on the server, or go on without these entries.';
  return { kind, verdict: 'derived', reason: `${subject}: ${reason.replace(/\.?$/, '.')}`, remedy };
}
