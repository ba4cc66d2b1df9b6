/**
 * Warns about the job policies of the installation that is imported, because an import bundle cannot contain them. Without the
 * policies, jobs that were paused or limited would start running as soon as the import is finished.
 */
import type { JobPolicy } from '@grevy/api';
import { formatPolicy, formatPolicyName } from '@grevy/api/job-policy-words';
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import type { Finding } from '../../bundle/bundle-item.js';
import { finding } from '../../readers/findings.js';
import { listed } from '../../records/listed.js';
import { lacksReadModel, ServerError, type ServerConnection } from '../server-connection.js';

export const JOB_POLICIES_PATH = '/grevy/job-policies';

export interface JobPolicyList {
  readonly items?: readonly JobPolicy[];
}

/** The statuses of a server that lacks the route. */
const UNKNOWN_ROUTE = [404, 405];

export async function readJobPolicies(server: ServerConnection): Promise<JobPolicyList> {
  try {
    return await server.json<JobPolicyList>('GET', JOB_POLICIES_PATH);
  } catch (error) {
    // A missing read model is ignored here, because the finding `unread-settings` reports it.
    if (error instanceof ServerError && (UNKNOWN_ROUTE.includes(error.status) || lacksReadModel(error)))
      return {};
    throw error;
  }
}

/** Returns the findings about a source's job policies. Paused policies are listed first, because a long list is truncated. */
export function findingsOfJobPolicies({ items = [] }: JobPolicyList = {}): readonly Finding[] {
  if (items.length === 0) return [];
  const names = items
    .toSorted((one, other) => Number(other.paused) - Number(one.paused))
    .map((policy) => {
      const tenant = policy.tenantId === DEFAULT_TENANT_ID ? '' : ` of the tenant '${policy.tenantId}'`;
      return `'${formatPolicyName(policy)}'${tenant} (${formatPolicy(policy)})`;
    });
  return [finding('job-policies', `These job policies are not imported: ${listed(names)}.`)];
}
