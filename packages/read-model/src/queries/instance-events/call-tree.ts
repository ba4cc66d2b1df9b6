/**
 * Finds the tree of called instances whose events are listed together with those of one instance. It also finds which elements
 * the user may not read, and which history is missing.
 */
import type { EventOmission } from '@grevy/api';
import { type Access, type Key, partitionOfKey } from '@grevy/protocol';
import { AUDIT_LOG_FIELDS } from '../../entities/audit-logs/fields.js';
import type { ProcessInstanceRow } from '../../entities/process-instances/row.js';
import { ofDefinition, PROCESS_ID } from '../../entities/shared-fields.js';
import { MAX_CALLS_WITH_EVENTS } from '../../limits.js';
import type { Condition } from '../../search/field.js';
import { matchingCondition } from '../../search/matching.js';
import { permissionCondition, READ_INSTANCES } from '../../search/permissions.js';
import { ALWAYS } from '../../search/sql-conditions.js';
import { readGaps } from '../../storage/history-gaps.js';
import type { Database } from '../../storage/sqlite.js';
import type { UnknownOutcome } from '../../storage/states.js';
import { keyOf, keyTextOf, visibleAmong } from '../result-rows.js';

export interface TreeInstance extends ProcessInstanceRow, UnknownOutcome {
  readonly name: string;
}

export interface CallTree {
  readonly top: number;
  readonly instances: ReadonlyMap<number, TreeInstance>;
  /**
   * The elements to hide from the user. They belong to processes that an instance ran before it was migrated, and that the user
   * may not read.
   */
  readonly hiddenElements: ReadonlySet<number>;
  /**
   * SQL that defines the common table expressions `tree` (the instance keys), `audit` (their readable audit entries),
   * `hiddenDefinitions` and `hiddenElements`.
   */
  readonly tables: Condition;
  readonly omissions: readonly EventOmission[];
}

const INSTANCES = `SELECT i.*, coalesce(nullif(trim(d.name), ''), p.processId) AS name
  FROM json_each(?) wanted CROSS JOIN processInstances i ON i.key = wanted.value
  CROSS JOIN processes p ON p.id = i.process LEFT JOIN definitions d ON d.key = i.definition`;

/** Selects the called instances. Those that have had an incident come first, because they explain why their caller waits. */
const CALLS = `SELECT key FROM processInstances INDEXED BY instancesByParent
  WHERE parent IS NOT NULL AND parent IN (SELECT value FROM json_each(?)) ORDER BY hadIncident DESC, key DESC LIMIT ?`;

const LOSSES = `SELECT
  EXISTS (SELECT 1 FROM trimmedInstances WHERE instance IN tree) OR EXISTS (
    SELECT 1 FROM elementInstances e WHERE instance IN tree AND called IS NOT NULL
      AND NOT EXISTS (SELECT 1 FROM processInstances WHERE key = e.called)) AS hasRemovals,
  (SELECT count(*) FROM auditLog WHERE instance IN tree AND result IS NOT NULL) > (SELECT count(*) FROM audit) AS hasHiddenEntries`;

/** Selects the definitions on which the instances in the JSON list `?` have run. */
const DEFINITIONS = `WITH tree AS MATERIALIZED (SELECT value FROM json_each(?)), used AS MATERIALIZED (
  SELECT definition FROM elements WHERE id IN (
    SELECT element FROM elementInstances WHERE instance IN tree UNION SELECT element FROM incidents WHERE instance IN tree
    UNION SELECT element FROM jobs WHERE instance IN tree)
  UNION SELECT definition FROM correlations WHERE instance IN tree)`;

const ELEMENTS_OF_DEFINITIONS =
  'SELECT id FROM elements WHERE definition IN (SELECT value FROM json_each(?))';

export function callTreeOf(database: Database, top: number, access: Access): CallTree {
  const omissions = new Set<EventOmission>();
  const keys = [top];
  for (let level = [top]; level.length > 0; keys.push(...level)) {
    const remaining = MAX_CALLS_WITH_EVENTS + 1 - keys.length;
    const calls = database.prepare<{ key: number }>(CALLS).all(JSON.stringify(level), remaining + 1);
    if (calls.length > remaining) omissions.add('TOO_MANY_CALLS');
    const listed = calls.slice(0, remaining).map(({ key }) => keyTextOf(key));
    level = listed.length === 0 ? [] : visibleAmong(database, listed, access).map(keyOf);
    if (level.length < listed.length) omissions.add('NOT_PERMITTED');
  }
  const instances = database.prepare<TreeInstance>(INSTANCES).all(JSON.stringify(keys));
  const readable = matchingCondition(database, AUDIT_LOG_FIELDS, { kind: 'all', filters: [] }, access);
  const hidden = JSON.stringify(hiddenDefinitionsOf(database, keys, access));
  if (hidden !== '[]') omissions.add('NOT_PERMITTED');
  const tables = {
    sql: `WITH tree AS MATERIALIZED (SELECT value AS key FROM json_each(?)), audit AS MATERIALIZED (
      SELECT * FROM auditLog INDEXED BY auditLogByInstance WHERE instance IS NOT NULL AND instance IN tree AND ${readable.sql}),
      hiddenDefinitions AS (SELECT value FROM json_each(?)), hiddenElements AS (${ELEMENTS_OF_DEFINITIONS})`,
    parameters: [JSON.stringify(keys), ...readable.parameters, hidden, hidden],
  };
  const losses = database
    .prepare<{ hasRemovals: number; hasHiddenEntries: number }>(`${tables.sql} ${LOSSES}`)
    .get(...tables.parameters);
  if (losses?.hasRemovals === 1) omissions.add('REMOVED');
  if (losses?.hasHiddenEntries === 1) omissions.add('NOT_PERMITTED');
  const gaps = readGaps(database, partitionOfKey(top as Key));
  for (const { since, until } of instances) {
    const meets = (gap: (typeof gaps)[number]) =>
      since <= gap.untilPosition && (until ?? Infinity) >= gap.fromPosition;
    if (since === 0) omissions.add('BEFORE_HISTORY');
    else if (gaps.some(meets)) omissions.add('GAP');
  }
  return {
    top,
    instances: new Map(instances.map((row) => [row.key, row])),
    hiddenElements: new Set(
      database
        .prepare<{ id: number }>(ELEMENTS_OF_DEFINITIONS)
        .all(hidden)
        .map(({ id }) => id),
    ),
    tables,
    omissions: [...omissions],
  };
}

/**
 * Returns the process definitions that the instances have run on and that the user may not read. Only the permission is checked
 * and not the tenant, because a migration never changes an instance's tenant.
 */
function hiddenDefinitionsOf(
  database: Database,
  instances: readonly number[],
  access: Access,
): readonly number[] {
  const permission = { name: READ_INSTANCES, resourceId: ofDefinition('definition', PROCESS_ID) } as const;
  const { sql, parameters } = permissionCondition(database, permission, access);
  if (sql === ALWAYS.sql) return [];
  return database
    .prepare<{ definition: number }>(
      `${DEFINITIONS} SELECT definition FROM used EXCEPT SELECT definition FROM used WHERE ${sql}`,
    )
    .all(JSON.stringify(instances), ...parameters)
    .map(({ definition }) => definition);
}
