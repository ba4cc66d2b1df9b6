/** `grevy schedules`: lists, pauses and resumes the timer start events of processes. */
import type { ChangedSchedule, Items, Schedule } from '@grevy/api';
import { formatRun } from '@grevy/api/schedule-words';
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import type { RestClient } from '../../rest/rest-client.js';
import { UsageFailure } from '../../terminal/failure.js';
import { type OutputOptions, printResult } from '../../terminal/output.js';
import type { Column } from '../../terminal/table.js';
import { printItems } from '../listing.js';
import { TENANT_COLUMN } from '../tenant-column.js';

export interface ScheduleOptions extends OutputOptions {
  readonly element?: string;
  readonly tenant?: string;
}

const PATH = '/grevy/schedules';

const COLUMNS: readonly Column<Schedule>[] = [
  { title: 'PROCESS', cell: (row) => row.processDefinitionId },
  TENANT_COLUMN,
  { title: 'ELEMENT', cell: (row) => row.elementId },
  { title: 'TIME ZONE', cell: (row) => row.timeZone },
  {
    title: 'NEXT RUNS',
    cell: (row) => (row.paused ? 'paused' : row.nextRuns.map(formatRun).join(', ') || 'none'),
  },
];

export async function listSchedules(rest: RestClient, options: OutputOptions): Promise<void> {
  printItems(await rest.send<Items<Schedule>>('GET', PATH), 'schedules', COLUMNS, options);
}

export async function changeSchedule(
  change: 'pause' | 'resume',
  processDefinitionId: string,
  rest: RestClient,
  options: ScheduleOptions,
): Promise<void> {
  if (options.tenant === '') throw new UsageFailure('--tenant needs the ID of a tenant');
  const path = `${PATH}/${change === 'pause' ? 'pause' : 'resumption'}`;
  const body = {
    processDefinitionId,
    elementId: options.element,
    tenantId: options.tenant ?? DEFAULT_TENANT_ID,
  };
  const changed = await rest.send<ChangedSchedule>('POST', path, body);
  const schedules = changed.elementId === null ? 'schedules' : `schedule ${changed.elementId}`;
  printResult(
    options,
    `${changed.paused ? 'Paused' : 'Resumed'} the ${schedules} of ${processDefinitionId}`,
    changed,
  );
}
