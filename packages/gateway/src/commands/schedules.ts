/** Lists, pauses and resumes the timer start events of processes (spec 12 §12.11.6). */
import type { ScheduleState } from '@grevy/api';
import {
  hasAccessToTenant,
  isPermitted,
  type Key,
  NO_KEY,
  perResource,
  SCHEDULE_PARTITION_ID,
  type ScheduleEntry,
  type ScheduleValue,
  VALUE_TYPES,
} from '@grevy/protocol';
import { authorize } from '../authorize.js';
import type { Caller } from '../caller.js';
import type { CommandServices, UnaryCommand } from '../command.js';
import { invalidArgument } from '../errors.js';
import { newCommand } from '../routing/record-command.js';

export interface ChangeSchedule {
  readonly intent: 'PAUSE' | 'RESUME';
  readonly tenantId: string;
  readonly processDefinitionId: string;
  /** The timer start event to change. If omitted, all timer start events of the process are changed. */
  readonly elementId?: string | undefined;
}

/** Pausing a schedule delays work, so it needs the same permission as a suspension. */
const TO_CHANGE = 'PROCESS_DEFINITION.SUSPEND_PROCESS_INSTANCE';
const TO_LIST = 'PROCESS_DEFINITION.READ_PROCESS_DEFINITION';

export const changeSchedule: UnaryCommand<ChangeSchedule, ScheduleValue> = {
  permission: perResource(TO_CHANGE),
  execute: async (request, caller, { commands, tenants }) => {
    const { intent, processDefinitionId: bpmnProcessId, elementId = '' } = request;
    authorize(caller.access, TO_CHANGE, bpmnProcessId);
    const tenantId = tenants.ofRequest('ChangeSchedule', request.tenantId, caller.access);
    if (request.elementId === '')
      throw invalidArgument(
        'elementId must not be empty. Leave it out to name all schedules of the process.',
      );
    const command = newCommand('SCHEDULE', intent, { tenantId, bpmnProcessId, elementId });
    return (await commands.sendTo(SCHEDULE_PARTITION_ID, command, caller)).value;
  },
};

/** The schedules that the caller may read. */
export async function listSchedules(
  caller: Caller,
  { commands }: CommandServices,
  processDefinitionKey: Key = NO_KEY,
): Promise<readonly ScheduleEntry[]> {
  const { access } = caller;
  const entries: ScheduleEntry[] = [];
  let page = VALUE_TYPES.SCHEDULE.value.create({ processDefinitionKey });
  do {
    const query = newCommand('SCHEDULE', 'QUERY', { ...page, entries: [] });
    page = (await commands.sendTo(SCHEDULE_PARTITION_ID, query, caller)).value;
    entries.push(...page.entries);
  } while (page.cursorKey !== NO_KEY);
  return entries.filter(
    ({ tenantId, bpmnProcessId }) =>
      hasAccessToTenant(access, tenantId) && isPermitted(access.permissions, TO_LIST, bpmnProcessId),
  );
}

/** Reads the timers and paused start events of a process, without checking the caller's access. */
export async function readScheduleState(
  process: Pick<ScheduleValue, 'tenantId' | 'bpmnProcessId'>,
  caller: Caller,
  { commands }: CommandServices,
): Promise<ScheduleState> {
  if (process.bpmnProcessId === '') throw invalidArgument('processDefinitionId must not be empty.');
  const query = newCommand('SCHEDULE', 'QUERY', process);
  const { checksum, timers, pausedElementIds, nowMs, timeZone } = (
    await commands.sendTo(SCHEDULE_PARTITION_ID, query, caller)
  ).value;
  return {
    checksum: checksum || null,
    timers: timers.map(({ targetElementId, dueDate, repetitions }) => ({
      elementId: targetElementId,
      dueDate: new Date(dueDate).toISOString(),
      repetitions,
    })),
    pausedElementIds,
    now: new Date(nowMs).toISOString(),
    timeZone,
  };
}
