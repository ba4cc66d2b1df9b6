/** Selects the versions and the period of a query about performance, and reads their hourly counts. */
import type { Access } from '@grevy/protocol';
import type { HourlyCountRow } from '../../entities/process-instances/row.js';
import { HOUR_MS } from '../../storage/column-values.js';
import type { Database, SqlValue } from '../../storage/sqlite.js';
import { isDefinitionVisible, keyOf, keyTextOf } from '../result-rows.js';

export interface VersionSelection {
  readonly processDefinitionKey: string;
  /** Whether the other versions of the process in the same tenant count too. */
  readonly allVersions: boolean;
  /**
   * The process ID and tenant of the definition, as a fallback for finding the process. A partition does not know
   * `processDefinitionKey` if the definition was deleted before the partition was added.
   */
  readonly process?: { readonly processDefinitionId: string; readonly tenantId: string };
}

/** A period in hours since 1970. `toHour` is not included. */
export interface Period {
  readonly fromHour: number;
  readonly toHour: number;
}

export interface Version {
  readonly key: number;
  readonly version: number;
}

/**
 * Returns the selected versions. A caller who may see one version may see all, because tenants and permissions belong to the
 * process.
 */
export function selectedVersions(
  database: Database,
  selection: VersionSelection,
  access: Access,
): readonly Version[] {
  const [condition, ...parameters] = conditionOf(selection);
  const versions = database
    .prepare<Version>(`SELECT key, version FROM definitions WHERE ${condition} ORDER BY version`)
    .all(...parameters)
    .map(({ key, version }) => ({ key, version }));
  const keys = selection.process
    ? versions.map(({ key }) => keyTextOf(key))
    : [selection.processDefinitionKey];
  return keys.some((key) => isDefinitionVisible(database, key, access)) ? versions : [];
}

function conditionOf({
  processDefinitionKey,
  allVersions,
  process,
}: VersionSelection): readonly [string, ...SqlValue[]] {
  const key = keyOf(processDefinitionKey);
  if (!allVersions) return ['key = ?', key];
  if (process === undefined) return ['process = (SELECT process FROM definitions WHERE key = ?)', key];
  const { processDefinitionId, tenantId } = process;
  return [
    'process = (SELECT id FROM processes WHERE processId = ? AND tenantId = ?)',
    processDefinitionId,
    tenantId,
  ];
}

/**
 * Reads the hourly counts of the versions in a period.
 * @param measures an SQL condition on the column `measure`
 */
export function hourlyCountsOf(
  database: Database,
  versions: readonly Version[],
  { fromHour, toHour }: Period,
  measures = 'true',
): readonly HourlyCountRow[] {
  // The columns are concatenated, because reading three strings is many times faster than reading a hundred thousand rows.
  const select = database.prepare<Record<'hours' | 'measures' | 'counts', string | null>>(
    `SELECT group_concat(hour) AS hours, group_concat(measure) AS measures, group_concat(n) AS counts
     FROM hourlyCounts WHERE definition = ? AND hour >= ? AND hour < ? AND n > 0 AND ${measures}`,
  );
  const found: HourlyCountRow[] = [];
  for (const { key: definition } of versions) {
    const row = select.get(definition, fromHour, toHour);
    const [measures, counts] = [numbersIn(row?.measures), numbersIn(row?.counts)];
    numbersIn(row?.hours).forEach((hour, index) => {
      found.push({ definition, hour, measure: measures[index] ?? 0, n: counts[index] ?? 0 });
    });
  }
  return found;
}

/** Reads a result of `group_concat`. */
export function numbersIn(list: string | null | undefined): readonly number[] {
  return typeof list === 'string' ? (JSON.parse(`[${list}]`) as readonly number[]) : [];
}

/**
 * The SQL condition that selects the rows which count completed instances by duration. In these rows, the column `measure` holds
 * the number of a duration bucket.
 */
export const HAS_DURATION = 'measure >= 0';

/**
 * SQL for the instances of one definition that completed in one hour and took at least a given time. Its index orders them by
 * duration.
 */
export const COMPLETED_IN_HOUR = `processInstances INDEXED BY completedInstancesByDuration
  WHERE state = 1 AND startedMs > 0 AND definition = ? AND endedMs / ${HOUR_MS} = ? AND endedMs - startedMs >= ?`;
