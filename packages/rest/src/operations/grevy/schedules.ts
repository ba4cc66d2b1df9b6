/** Listing, pausing and resuming schedules, which are the timer start events of processes (spec 12 §12.11.6). */
import {
  changedSchedule,
  listOf,
  object,
  schedule,
  scheduledStartTimer,
  scheduleScope,
  type Schedule,
  type ScheduledStartTimer,
} from '@grevy/api';
import { changeSchedule, listSchedules, type ChangeSchedule } from '@grevy/gateway/commands/schedules';
import { keyFromText, keyToText, type ScheduleEntry } from '@grevy/protocol';
import type { Call } from '../../call.js';
import { jsonBody } from '../../http/request-body.js';
import { operation } from '../../operation.js';
import { READS_DEFINITIONS } from '../../permissions.js';
import { ok } from '../../response.js';
import { queryItems } from './query-items.js';

export const SCHEDULE_OPERATIONS = [
  operation({
    method: 'GET',
    path: '/grevy/schedules',
    summary: 'The timer start events of all processes with their next runs, sorted by process',
    permission: READS_DEFINITIONS,
    response: ok(object({ items: listOf(schedule) })),
    handle: async (_request, call) => ({
      items: (await listSchedules(call, call.services.gateway)).toSorted(byName).map(scheduleOf),
    }),
  }),
  changeOperation('pause', 'PAUSE', 'Pause the timer start events of a process, also for its later versions'),
  changeOperation(
    'resumption',
    'RESUME',
    'End the pause of timer start events, without the runs that they have missed',
  ),
  operation({
    method: 'GET',
    path: '/grevy/process-definitions/{processDefinitionKey}/start-timers',
    summary: 'When each timer start event runs next; only the latest version of a process has timers',
    permission: READS_DEFINITIONS,
    response: ok(object({ items: listOf(scheduledStartTimer) })),
    handle: async ({ path }, call) => ({ items: await startTimersOf(path.processDefinitionKey, call) }),
  }),
];

function changeOperation(action: 'pause' | 'resumption', intent: ChangeSchedule['intent'], summary: string) {
  return operation({
    method: 'POST',
    path: `/grevy/schedules/${action}`,
    summary,
    writes: true,
    permission: changeSchedule.permission,
    body: jsonBody(scheduleScope),
    response: ok(changedSchedule),
    handle: async ({ body }, call) => {
      const { tenantId, bpmnProcessId, elementId } = await call.send(changeSchedule, { ...body, intent });
      return {
        tenantId,
        processDefinitionId: bpmnProcessId,
        elementId: elementId || null,
        paused: intent === 'PAUSE',
      };
    },
  });
}

async function startTimersOf(
  processDefinitionKey: string,
  call: Call,
): Promise<readonly ScheduledStartTimer[]> {
  const { items } = await queryItems('start-timers', { processDefinitionKey }, call);
  if (items.length === 0) return [];
  const entries = await listSchedules(call, call.services.gateway, keyFromText(processDefinitionKey));
  return items.map((timer) => {
    const entry = entries.find(({ elementId }) => elementId === timer.elementId);
    // The defaults are for a timer that the partition has just removed, but that the read model still lists.
    const { paused = false, timeZone = 'UTC', nextRuns = [timer.dueDate] } = entry ?? {};
    return { ...timer, paused, timeZone, nextRuns };
  });
}

function byName(one: ScheduleEntry, other: ScheduleEntry): number {
  const nameOf = ({ bpmnProcessId, tenantId, elementId }: ScheduleEntry) =>
    `${bpmnProcessId} ${tenantId} ${elementId}`;
  return nameOf(one) < nameOf(other) ? -1 : 1;
}

function scheduleOf({ bpmnProcessId, processDefinitionKey, timerKey, ...entry }: ScheduleEntry): Schedule {
  return {
    processDefinitionId: bpmnProcessId,
    processDefinitionKey: keyToText(processDefinitionKey),
    timerKey: keyToText(timerKey),
    ...entry,
  };
}
