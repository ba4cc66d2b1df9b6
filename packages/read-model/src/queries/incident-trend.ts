/** Counts the created incidents by hour. */
import type { IncidentTrendEntry } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { IncidentCountRow } from '../entities/incidents/row.js';
import { ofProcess } from '../entities/shared-fields.js';
import { added, combined, compareTexts } from '../merging/combined-rows.js';
import { processCondition, READ_INSTANCES, seesEveryProcess } from '../search/permissions.js';
import { HOUR_MS } from '../storage/column-values.js';
import type { Database } from '../storage/sqlite.js';
import { hasNoValues, type QueryDefinition } from './query-definition.js';
import { dateOf, hoursOf, keyOf } from './result-rows.js';

export interface IncidentTrendQuery {
  readonly processDefinitionKey: string | undefined;
  /** The start of the period, in ISO 8601. */
  readonly from: string;
  readonly to: string;
}

export const INCIDENT_TREND: QueryDefinition<IncidentTrendQuery, readonly IncidentTrendEntry[]> = {
  permission: READ_INSTANCES,
  run: incidentTrend,
  merge: async (query, shards) => {
    const hours = combined(await shards.askAll(query), ({ hour }) => hour, added('created'));
    return [...hours].sort((one, other) => compareTexts(one.hour, other.hour));
  },
  mask: hasNoValues,
};

export function incidentTrend(
  database: Database,
  { processDefinitionKey, from, to }: IncidentTrendQuery,
  access: Access,
): readonly IncidentTrendEntry[] {
  const visible = processCondition(database, ofProcess, access);
  // A caller who may see every process needs no condition on the definitions.
  const ofVisible = seesEveryProcess(access)
    ? ''
    : `AND definition IN (SELECT key FROM definitions WHERE ${visible.sql})`;
  const only = processDefinitionKey === undefined ? '' : `AND definition = ${keyOf(processDefinitionKey)}`;
  return database
    .prepare<Pick<IncidentCountRow, 'hour' | 'n'>>(
      `SELECT hour, sum(n) AS n FROM incidentCounts
       WHERE hour BETWEEN ? AND ? ${only} ${ofVisible} GROUP BY hour ORDER BY hour`,
    )
    .all(...hoursOf(from, to), ...visible.parameters)
    .map((row) => ({ hour: dateOf(row.hour * HOUR_MS), created: row.n }));
}
