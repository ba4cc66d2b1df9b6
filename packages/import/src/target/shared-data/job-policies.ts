/** A bundle has no job policies. Without a finding, a release would start the paused and limited jobs unnoticed. */
import type { JobPolicy } from '@grevy/api';
import type { Finding } from '../../bundle/bundle-item.js';
import { lacksReadModel, ServerError, type ServerConnection } from '../server-connection.js';

/** The statuses of a server that lacks the route. */
const UNKNOWN_ROUTE = [404, 405];

export async function findingsOfJobPolicies(server: ServerConnection): Promise<readonly Finding[]> {
  try {
    const { items } = await server.json<{ items: readonly JobPolicy[] }>('GET', '/grevy/job-policies');
    if (items.length === 0) return [];
    const reason = `The job policies of ${[...new Set(items.map(({ jobType }) => jobType))].join(', ')} are not exported.`;
    return [
      {
        kind: 'job-policies',
        verdict: 'derived',
        reason,
        remedy: 'Set them on the new server before the release.',
      },
    ];
  } catch (error) {
    // The finding `unread-settings` reports a missing read model.
    if (error instanceof ServerError && (UNKNOWN_ROUTE.includes(error.status) || lacksReadModel(error)))
      return [];
    throw error;
  }
}
