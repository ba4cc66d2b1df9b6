/**
 * Checks the permissions of statistics that aggregate several processes. An aggregate does not show which processes it includes,
 * so only two cases can be checked. A caller with the permission on no process must get an empty result, and a caller with it on
 * all must get the administrator's result.
 */
import { type Exchange, Violation } from '../../oracle.js';
import { ADMINISTRATOR, type Product } from '../../product.js';
import type { Entities } from './entities.js';
import { listOf, objectOf } from './exchange.js';
import type { Rights } from './rights.js';

const READ = 'READ_PROCESS_INSTANCE';

/** The aggregating operations, each with the permission that the caller needs for an instance to be counted. */
export const SUMMARIES: Readonly<Record<string, string>> = {
  'POST /process-definitions/statistics/process-instances-by-version': READ,
  'POST /incidents/statistics/process-instances-by-error': READ,
  'POST /incidents/statistics/process-instances-by-definition': READ,
  'POST /jobs/statistics/errors': READ,
  'GET /grevy/process-definitions/finished-instances': READ,
  'GET /grevy/busiest-instances': READ,
  'GET /grevy/incidents/groups': READ,
  'GET /grevy/incidents/trend': READ,
  'GET /grevy/problems': READ,
  'GET /grevy/job-activity': READ,
  'GET /grevy/job-types': READ,
  'GET /grevy/commands': READ,
  'POST /grevy/process-instances/cancellation/count': 'CANCEL_PROCESS_INSTANCE',
  'POST /grevy/process-instances/suspension/count': 'SUSPEND_PROCESS_INSTANCE',
  'POST /grevy/process-instances/resumption/count': 'SUSPEND_PROCESS_INSTANCE',
  'POST /grevy/process-instances/incident-resolution/count': 'UPDATE_PROCESS_INSTANCE',
  'POST /grevy/process-instances/modification/count': 'MODIFY_PROCESS_INSTANCE',
  'POST /grevy/process-instances/migration/count': 'UPDATE_PROCESS_INSTANCE',
  'POST /grevy/process-instances/deletion/count': 'DELETE_PROCESS_INSTANCE',
};

export async function checkSummary(
  product: Product,
  { request, response }: Exchange,
  rights: Rights,
  administrator: Rights,
  entities: Entities,
): Promise<void> {
  const permission = SUMMARIES[request.operation];
  if (permission === undefined) return;
  const shown = JSON.stringify(response.body);
  if (rights.onProcess(permission, '*')) {
    if (!rights.onProcess(READ, '*') || !rights.hasTenantsOf(administrator)) return;
    const whole = JSON.stringify((await product.call(ADMINISTRATOR, request)).body);
    if (shown === whole) return;
    const mayKnowEveryone = rights.has('USER', 'READ') && rights.has('GROUP', 'READ');
    if (!mayKnowEveryone && withoutOtherTenants(shown) === withoutOtherTenants(whole)) return;
    const detail = `${rights.username} gets ${shown} instead of ${whole}`;
    throw new Violation(`access: ${request.operation} leaves out what the caller may read`, detail);
  }
  const isPermitted = entities
    .ofKind('process')
    .some(
      ({ tenantId, resourceId }) => rights.hasTenant(tenantId) && rights.onProcess(permission, resourceId),
    );
  const { items, count = 0 } = objectOf(response.body);
  if (isPermitted || (listOf(items).length === 0 && Number(count) === 0)) return;
  throw new Violation(
    `access: ${request.operation} counts without the permission`,
    `${rights.username} gets ${shown}`,
  );
}

/**
 * Makes two explanations of an unreachable task equal: that its addressee is outside of the tenant, and that the addressee is
 * unknown. A caller who may not look that addressee up gets the second (docs/reference/problems.md).
 */
function withoutOtherTenants(summary: string): string {
  return summary
    .replaceAll(/The user ‘[^’]*’ does not belong to the tenant (‘[^’]*’)\./g, 'Not in $1.')
    .replaceAll(/No known user of the tenant (‘[^’]*’) has the username ‘[^’]*’\./g, 'Not in $1.')
    .replaceAll(
      /No member of the group (‘[^’]*’) belongs to the tenant ‘[^’]*’\./g,
      'Nobody is known to be in the group $1.',
    );
}
