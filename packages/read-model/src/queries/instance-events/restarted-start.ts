/**
 * Reads the details for the "started" entry in the timeline of a restarted process instance (ADR 320). The details come from the
 * rows that the restart itself created, which are those with a log position below the restart's `since`.
 */
import { RESTART_POINTS } from '@grevy/protocol';
import type { InstanceRestartRow, RestartLinkRow } from '../../entities/restarts/row.js';
import type { Database } from '../../storage/sqlite.js';
import { variablesOf } from '../../storage/variables/relations.js';
import { keyTextOf } from '../result-rows.js';
import type { CallTree } from './call-tree.js';
import type { EventFacts } from './event-facts.js';

type Restart = RestartLinkRow & Pick<InstanceRestartRow, 'since' | 'notice'>;

/** Selects the innermost elements that a restart has activated, that is, without the scopes around them. */
const TARGETS = `WITH restored AS MATERIALIZED (SELECT key, scope, element FROM elementInstances WHERE instance = ?1 AND since < ?2)
  SELECT m.elementId AS id, coalesce(nullif(trim(m.name), ''), m.elementId) AS name, element
  FROM restored r CROSS JOIN elements m ON m.id = element
  WHERE r.key NOT IN (SELECT scope FROM restored WHERE scope IS NOT NULL) GROUP BY element ORDER BY min(r.key)`;

const REPLACED_VALUES = `WITH own AS MATERIALIZED (SELECT key, since FROM ${variablesOf('= ?1')}),
  copies AS MATERIALIZED (SELECT * FROM own WHERE since < ?2
    UNION ALL SELECT key, f.since FROM own CROSS JOIN formerValues f ON variable = key AND f.since < ?2)
  SELECT since FROM copies WHERE since NOT IN (SELECT max(since) FROM copies GROUP BY key)
    OR EXISTS (SELECT 1 FROM droppedInputs d WHERE d.variable = copies.key AND d.since < ?2)`;

export function restartOf(database: Database, instance: number): Restart | undefined {
  return database
    .prepare<Restart>(
      'SELECT instance, source, point, since, notice FROM instanceRestarts WHERE instance = ?',
    )
    .get(instance);
}

export function factsOfRestart(
  database: Database,
  { hiddenElements }: CallTree,
  { instance, source, point, since, notice }: Restart,
): Pick<EventFacts, 'restart' | 'targets' | 'text'> {
  return {
    text: notice,
    restart: { sourceProcessInstanceKey: keyTextOf(source), from: RESTART_POINTS[point] ?? 'BEGINNING' },
    targets: database
      .prepare<{ id: string; name: string; element: number }>(TARGETS)
      .all(instance, since)
      .filter(({ element }) => !hiddenElements.has(element))
      .map(({ id, name }) => ({ id, name })),
  };
}

/**
 * Returns the log positions of the variable values that the restart copied from the original instance, and then immediately
 * overwrote or removed.
 */
export function replacedValuesOf(database: Database, { instance, since }: Restart): ReadonlySet<number> {
  const rows = database.prepare<{ since: number }>(REPLACED_VALUES).all(instance, since);
  return new Set(rows.map((row) => row.since));
}
