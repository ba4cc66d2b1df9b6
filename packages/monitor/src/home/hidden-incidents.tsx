/** A hint for a person who sees that an instance is blocked, but may not read the called process that has the incident. */
import type { ElementInstance, ProcessInstance, SearchPage } from '@grevy/api';
import { toInstances } from '../address.js';
import { post } from '../server/request.js';
import { useQuery } from '../server/use-query.js';

/**
 * The maximum number of blocked call activities that this page checks for an incident that the user may not read. If it misses
 * such an incident, the hint still appears on the page of the affected instance.
 */
const CHECKED_CALLS = 200;

export function HiddenIncidents() {
  if (useQuery('hidden incidents', hasUnreadableCall).value !== true) return null;
  return (
    <p class="soft lead">
      To see an incident in a called process, you need the permission READ_PROCESS_INSTANCE on that process.{' '}
      <a class="link" href={toInstances('state:incident')}>
        Show the blocked instances
      </a>
    </p>
  );
}

async function hasUnreadableCall(signal: AbortSignal): Promise<boolean> {
  const search = async <Item,>(path: string, filter: object) =>
    (await post<SearchPage<Item>>(path, { filter, page: { limit: CHECKED_CALLS } }, signal)).items;
  const blocked = { type: 'CALL_ACTIVITY', state: 'ACTIVE', hasIncident: true };
  const keys = (await search<ElementInstance>('/element-instances/search', blocked))
    .filter(({ incidentKey }) => incidentKey === null)
    .map(({ elementInstanceKey }) => elementInstanceKey);
  if (keys.length === 0) return false;
  const called = { parentElementInstanceKey: { $in: keys } };
  return (await search<ProcessInstance>('/process-instances/search', called)).length < keys.length;
}
