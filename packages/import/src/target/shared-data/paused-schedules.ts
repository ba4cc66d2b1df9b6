/**
 * Reports the timer start events that are paused in the source. An import bundle cannot contain these pauses, so without the
 * report, the timers would unexpectedly start instances on the target.
 */
import type { Schedule } from '@grevy/api';
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import type { Finding } from '../../bundle/bundle-item.js';
import { finding } from '../../readers/findings.js';
import { listed } from '../../records/listed.js';

interface ScheduleList {
  readonly items?: readonly Schedule[];
}

export async function findingsOfSchedules(
  get: (path: string) => Promise<ScheduleList>,
): Promise<readonly Finding[]> {
  const { items = [] } = await get('/grevy/schedules');
  const names = items
    .filter(({ paused }) => paused)
    .map(({ tenantId, processDefinitionId, elementId }) => {
      const tenant = tenantId === DEFAULT_TENANT_ID ? '' : ` of the tenant '${tenantId}'`;
      return `'${processDefinitionId}/${elementId}'${tenant}`;
    });
  if (names.length === 0) return [];
  return [finding('paused-schedules', `The pauses of these schedules are not imported: ${listed(names)}.`)];
}
