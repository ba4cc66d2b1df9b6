/**
 * Finds the process instances in which the values to mask have changed since the last export. Their rows were exported with the
 * old masking, and have to be exported again.
 */
import { CALLED_INSTANCES } from '../entities/variables/removed-callers.js';
import { InstanceMasks } from '../masking/instance-masks.js';
import type { MaskedNames } from '../masking/masked-names.js';
import { WHOLE_VALUE } from '../search/variable-value.js';
import type { Database } from '../storage/sqlite.js';
import { variableWithKey } from '../storage/variables/relations.js';
import type { FeedStep } from './change-feed.js';

/** Selects the values that the variable `?1` has had after the position `?2`. */
const NEW_VALUES = `
  SELECT instance, n.name, w.value FROM ${variableWithKey('?1', 'v')} CROSS JOIN names n ON n.id = v.name CROSS JOIN (
    SELECT coalesce(${WHOLE_VALUE}, value) AS value FROM ${variableWithKey('?1')}
    UNION ALL SELECT value FROM formerValues WHERE variable = ?1 AND since > ?2) w`;

/**
 * SQL that finds the process and decision models that a call hierarchy has used for the first time after the log position `?3`.
 * `?1` lists the new decision evaluations, and `?2` lists the new called instances. Each result row pairs such a model with one
 * of the hierarchy's instances that already existed at `?3`.
 */
const NEW_MODELS = `
  WITH evaluated AS (
    SELECT coalesce(i.root, i.key) AS root, requirements, min(evaluation) AS evaluation FROM json_each(?1) k
    CROSS JOIN decisionInstances ON evaluation = k.value CROSS JOIN processInstances i ON i.key = instance GROUP BY 1, 2),
  called AS (
    SELECT DISTINCT i.root, definition FROM json_each(?2) k CROSS JOIN processInstances i ON i.key = k.value
    WHERE i.root IS NOT NULL AND since > ?3),
  added (root, model) AS (
    SELECT root, requirements FROM evaluated e WHERE NOT EXISTS (
      SELECT 1 FROM processInstances i CROSS JOIN decisionInstances d INDEXED BY decisionInstancesByInstance ON d.instance = i.key
      WHERE (i.key = e.root OR i.root = e.root) AND d.requirements = e.requirements AND d.evaluation < e.evaluation)
    UNION SELECT root, definition FROM called c WHERE NOT EXISTS (
      SELECT 1 FROM processInstances INDEXED BY instancesByRoot WHERE root = c.root AND definition = c.definition AND since <= ?3))
  SELECT i.key, model FROM added CROSS JOIN processInstances i ON i.key = added.root OR i.root = added.root WHERE since <= ?3`;

export interface RemaskedInstances {
  readonly byChanges: readonly number[];
  /**
   * The instances in whose call hierarchy some history was deleted. Their exported rows may repeat a masked value from that
   * history, so the rows that are subject to masking are exported again.
   */
  readonly byDeletions: readonly number[];
}

export function remaskedInstances(database: Database, names: MaskedNames, step: FeedStep): RemaskedInstances {
  // Every deleted instance is treated as if its masked values had changed. Even if it had none at the last export, it may have
  // received one just before its deletion.
  const deleted = step.deletions.flatMap(({ resourceType, resourceKey }) =>
    resourceType === 'PROCESS_INSTANCE' ? [resourceKey] : [],
  );
  return {
    byChanges: [
      ...callTreesOf(database, withNewMaskedValues(database, names, step)),
      ...withNewConstants(database, names, step),
    ],
    byDeletions: callTreesOf(database, [...deleted, ...(step.changed.rootsOfDeletedDecisions ?? [])]),
  };
}

/**
 * Returns the process instances in which a masked variable or field has received a new value. Rows that were exported earlier may
 * contain a copy of that value, which must be hidden too.
 */
function withNewMaskedValues(database: Database, names: MaskedNames, step: FeedStep): readonly number[] {
  const newValues = database.prepare<{ instance: number; name: string; value: string }>(NEW_VALUES);
  return (step.changed.variables ?? []).flatMap(
    (key) =>
      newValues.all(key, step.fromPosition).find(({ name, value }) => names.valuesIn(name, value).length > 0)
        ?.instance ?? [],
  );
}

/**
 * Returns the instances that must be exported again because a value is no longer secret. This happens when an instance begins to
 * use a process or decision model in which one of its masked values is a constant. Copies of that value in other variables are
 * then no longer hidden (ADR 149).
 */
function withNewConstants(database: Database, names: MaskedNames, step: FeedStep): readonly number[] {
  const { decisionInstances = [], processInstances = [] } = step.changed;
  const added = database
    .prepare<{ key: number; model: number }>(NEW_MODELS)
    .all(JSON.stringify(decisionInstances), JSON.stringify(processInstances), step.fromPosition);
  const masks = new InstanceMasks(database, names);
  const found: number[] = [];
  for (const { key, model } of masks.readingAhead(added, (each) => each.key))
    if (masks.isRepeatedByModel(key, model)) found.push(key);
  return found;
}

/**
 * Returns the given instances and all instances that they have called. They are visited in key order, which puts a caller before
 * its called instances, so that no call tree is read twice.
 */
function callTreesOf(database: Database, callers: readonly number[]): readonly number[] {
  const called = database.prepare<{ key: number }>(CALLED_INSTANCES);
  const found = new Set<number>();
  for (const caller of Float64Array.from(callers).sort()) {
    if (found.has(caller)) continue;
    found.add(caller);
    for (const { key } of called.all(caller)) found.add(key);
  }
  return [...found];
}
