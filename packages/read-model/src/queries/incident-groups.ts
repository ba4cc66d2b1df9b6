/**
 * Groups the active incidents by cause. A cause consists of the process definition, the element, the error type and the error
 * message without its variable parts.
 */
import type { IncidentGroup } from '@grevy/api';
import { type Access, ERROR_TYPES } from '@grevy/protocol';
import type { CauseRow, IncidentRow } from '../entities/incidents/row.js';
import { ofProcess } from '../entities/shared-fields.js';
import { causeOfMasked, isCauseMasked } from '../masking/masked-cause.js';
import { combined, EVERY_ROW } from '../merging/combined-rows.js';
import { processCondition, READ_INSTANCES } from '../search/permissions.js';
import type { Database } from '../storage/sqlite.js';
import { maskEachEntry, type QueryDefinition } from './query-definition.js';
import { dateOf, keyOf, keyTextOf } from './result-rows.js';

export interface IncidentGroupsQuery {
  readonly processDefinitionKey: string | undefined;
  /** An ISO 8601 date. The incidents that were created since then count as recent. */
  readonly recentSince: string;
  readonly limit: number;
}

export const INCIDENT_GROUPS: QueryDefinition<IncidentGroupsQuery, readonly IncidentGroup[]> = {
  permission: READ_INSTANCES,
  run: incidentGroups,
  merge: async (query, shards) => {
    const groups = await shards.askAll({ ...query, limit: EVERY_ROW.limit });
    return largestFirst(combined(groups, groupKeyOf, joinGroups)).slice(0, query.limit);
  },
  mask: async (groups, query, masking) => {
    const masked = (await maskEachEntry(groups, query, masking)).map((group, index) =>
      group.errorMessage === groups[index]?.errorMessage ? group : withMaskedCause(group),
    );
    // Causes that differ only in masked values are merged into one group.
    const keyOfMasked = (group: IncidentGroup) => `${groupKeyOf(group)} ${group.causeId}`;
    return largestFirst(combined([masked], keyOfMasked, joinGroups));
  },
};

/**
 * SQL that selects the key of the newest incident in the incident group `i`. It matches the group's time `newestMs`, because keys
 * from different partitions are not ordered by time. It forces the index by cause, because the index by time would scan all
 * incidents of that millisecond again for each group.
 */
export const NEWEST_INCIDENT_KEY = `(SELECT max(key) FROM incidents INDEXED BY activeIncidentsByCause
  WHERE state = 0 AND cause = i.cause AND createdMs = i.newestMs)`;

/** A cause with its newest incident. */
interface GroupRow extends CauseRow, Pick<IncidentRow, 'instance' | 'message' | 'createdMs'> {
  readonly processId: string;
  readonly version: number;
  readonly processName: string | null;
  readonly elementId: string;
  readonly elementName: string | null;
  readonly tenantId: string;
  readonly active: number;
  readonly instances: number;
  readonly recent: number;
  readonly firstMs: number;
  readonly hasOneMessage: number;
}

export function incidentGroups(
  database: Database,
  { processDefinitionKey, recentSince, limit }: IncidentGroupsQuery,
  access: Access,
): readonly IncidentGroup[] {
  const visible = processCondition(database, ofProcess, access);
  const only = processDefinitionKey === undefined ? '' : `AND c.definition = ${keyOf(processDefinitionKey)}`;
  return database
    .prepare<GroupRow>(
      `SELECT c.*, definitions.key AS definition, processId, version, definitions.name AS processName, elementId,
         e.name AS elementName, tenantId, active, instances, recent, firstMs, hasOneMessage, message, createdMs, x.instance
       FROM (
         SELECT cause, count(*) AS active, count(DISTINCT instance) AS instances,
           sum(createdMs >= ?) AS recent, max(createdMs) AS newestMs, min(createdMs) AS firstMs,
           min(messageHash) = max(messageHash) AS hasOneMessage
         FROM incidents WHERE state = 0 GROUP BY cause) i
       JOIN causes c ON c.id = i.cause JOIN incidents x ON x.key = ${NEWEST_INCIDENT_KEY} JOIN elements e ON e.id = c.element
       JOIN definitions ON definitions.key = c.definition JOIN processes p ON p.id = definitions.process
       WHERE ${visible.sql} ${only} ORDER BY active DESC, c.id LIMIT ?`,
    )
    .all(Date.parse(recentSince), ...visible.parameters, limit)
    .map((row) => ({
      processDefinitionKey: keyTextOf(row.definition),
      processDefinitionId: row.processId,
      processDefinitionName: row.processName,
      processDefinitionVersion: row.version,
      tenantId: row.tenantId,
      elementId: row.elementId,
      elementName: row.elementName ?? row.elementId,
      errorType: ERROR_TYPES[row.errorType] ?? 'UNKNOWN',
      cause: row.cause,
      causeId: row.causeId,
      errorMessage: row.message,
      hasOneMessage: row.hasOneMessage === 1,
      activeIncidents: row.active,
      activeInstances: row.instances,
      recentIncidents: row.recent,
      firstDate: dateOf(row.firstMs),
      lastDate: dateOf(row.createdMs),
      processInstanceKey: keyTextOf(row.instance),
    }));
}

function withMaskedCause(group: IncidentGroup): IncidentGroup {
  const causeId = isCauseMasked(group.cause, group.errorMessage) ? null : group.causeId;
  return { ...group, hasOneMessage: false, cause: causeOfMasked(group.errorMessage), causeId };
}

function largestFirst(groups: Iterable<IncidentGroup>): readonly IncidentGroup[] {
  return [...groups].sort((one, other) => other.activeIncidents - one.activeIncidents);
}

function groupKeyOf({ processDefinitionKey, elementId, errorType, cause }: IncidentGroup): string {
  return JSON.stringify([processDefinitionKey, elementId, errorType, cause]);
}

function joinGroups(one: IncidentGroup, other: IncidentGroup): IncidentGroup {
  const newest = one.lastDate < other.lastDate ? other : one;
  return {
    ...newest,
    activeIncidents: one.activeIncidents + other.activeIncidents,
    activeInstances: one.activeInstances + other.activeInstances,
    recentIncidents: one.recentIncidents + other.recentIncidents,
    hasOneMessage: one.hasOneMessage && other.hasOneMessage && one.errorMessage === other.errorMessage,
    firstDate: one.firstDate < other.firstDate ? one.firstDate : other.firstDate,
  };
}
