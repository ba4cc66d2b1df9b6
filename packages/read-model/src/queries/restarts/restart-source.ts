/** Reads an ended root instance for its restart, with unmasked values (ADR 320). */
import type { RestartPoint, RestartSource } from '@grevy/api';
import {
  AUDITED_ENTITIES,
  AUDITED_OPERATIONS,
  type AuditedOperation,
  BPMN_ELEMENT_TYPES,
  partitionOfKey,
  type Key,
  RESTART_POINTS,
  RUNTIME_INSTRUCTIONS_LABEL,
} from '@grevy/protocol';
import { AuditResult } from '../../entities/audit-logs/row.js';
import type { ProcessInstanceRow } from '../../entities/process-instances/row.js';
import { MAX_RESTARTED_ELEMENTS } from '../../limits.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import { readGaps } from '../../storage/history-gaps.js';
import type { Database } from '../../storage/sqlite.js';
import type { UnknownOutcome } from '../../storage/states.js';
import { rowsByInstance } from '../../storage/variables/relations.js';
import { internalQuery } from '../erasure/internal-query.js';
import { askOwnerOfInstance, type QueryDefinition } from '../query-definition.js';
import { keyOf } from '../result-rows.js';
import {
  canceledElementsOf,
  cancellationOf,
  runsOf,
  UNLISTED_CONTENT,
  variablesAt,
} from './canceled-elements.js';
import { repeatedValuesOf } from './repeated-values.js';
import { detailsOf } from './source-details.js';

export interface RestartSourceQuery {
  readonly processInstanceKey: string;
  readonly from: RestartPoint;
}

interface SourceRow extends ProcessInstanceRow, UnknownOutcome {
  readonly startedBy: string | null;
  readonly isTrimmed: number;
  readonly point: number | null;
  readonly hasFirstVariables: number | null;
  readonly restoredActivities: string | null;
  readonly unknownProgressBefore: number;
}

interface Change {
  readonly operationType: number;
  readonly description: string | null;
  readonly position: number;
}

const SOURCE = `
  SELECT i.*, s.username AS startedBy, r.point, r.hasFirstVariables, r.restoredActivities,
    iif(coalesce(r.restoredProgress, '[]') = '[]', coalesce(r.since, 0), 0) AS unknownProgressBefore,
    EXISTS (SELECT 1 FROM trimmedInstances WHERE instance = i.key) AS isTrimmed
  FROM processInstances i LEFT JOIN instanceStarters s ON s.instance = i.key LEFT JOIN instanceRestarts r ON r.instance = i.key
  WHERE i.key = ?`;

const operations = (...names: readonly AuditedOperation[]) =>
  names.map((name) => AUDITED_OPERATIONS.indexOf(name)).join();

const CHANGES = `
  SELECT operationType, description, key % ${KEYS_PER_PARTITION} AS position FROM auditLog
  WHERE instance = ? AND +entityType = ${AUDITED_ENTITIES.indexOf('PROCESS_INSTANCE')} AND +result = ${AuditResult.SUCCESS}
    AND +operationType IN (${operations('CREATE', 'MIGRATE', 'SUSPEND', 'RESUME')}) ORDER BY key`;

const FIRST_ELEMENT = `
  SELECT i.key, elementId, i.type, startedMs FROM elementInstances i CROSS JOIN elements e ON e.id = i.element
  WHERE i.key = (SELECT min(key) FROM elementInstances INDEXED BY elementInstancesByScope WHERE instance = ? AND scope IS NULL)`;

/**
 * Selects the log position of the last variable that came with the instance's start event. Those variables are recognized by
 * their timestamp, because they are written in the same batch that activates the start event.
 */
const END_OF_EVENT_VARIABLES = `
  SELECT coalesce(max(since), 0) AS position FROM (
    SELECT coalesce(min(f.since), v.since) AS since, coalesce(f.changedMs, v.changedMs) AS changedMs
    FROM ${rowsByInstance('v')} LEFT JOIN formerValues f ON f.variable = v.key
    WHERE instance = ? AND scope = ? GROUP BY v.key)
  WHERE changedMs = ?`;

/** Selects the correlation key whose lock the instance got from its start message, or from the instance that it has replaced. */
const MESSAGE_LOCK = `
  SELECT correlationKey FROM correlations WHERE instance = ?1 AND elementInstance IS NULL AND correlationKey <> ''
  UNION ALL SELECT lockedKey FROM instanceRestarts WHERE instance = ?1 AND lockedKey IS NOT NULL`;

const FLOWS = `
  SELECT elementId, taken, since FROM takenFlows f CROSS JOIN elements e ON e.id = f.element
  WHERE instance = ? AND e.definition = ?`;

/** Reads the ended process instance that is to be restarted. The result is empty if the history does not have it. */
export const RESTART_SOURCE: QueryDefinition<RestartSourceQuery, readonly RestartSource[]> = {
  ...internalQuery((database, { processInstanceKey, from }: RestartSourceQuery) => {
    const row = database.prepare<SourceRow>(SOURCE).get(keyOf(processInstanceKey));
    return row === undefined ? [] : [readSource(database, row, from)];
  }),
  merge: askOwnerOfInstance,
};

function readSource(database: Database, row: SourceRow, from: RestartPoint): RestartSource {
  const { key, definition } = row;
  const termination = cancellationOf(database, key);
  const cancellation = from === 'CANCELLATION' ? termination : undefined;
  const elements = cancellation === undefined ? [] : canceledElementsOf(database, row, cancellation);
  const runs = runsOf(database, row, elements);
  const changes = database.prepare<Change>(CHANGES).all(key);
  const done = changes.map(({ operationType }) => AUDITED_OPERATIONS[operationType]);
  const lastPositionOf = (operation: AuditedOperation) =>
    changes[done.lastIndexOf(operation)]?.position ?? null;
  const isMigrated = done.includes('MIGRATE') || runs.some(({ isOfVersion }) => !isOfVersion);
  const lock = database.prepare<{ correlationKey: string }>(MESSAGE_LOCK).get(key);
  const firstVariables = variablesAt(database, key, [key], row.since).get(key) ?? [];
  const firstElement = firstElementOf(database, key);
  const [businessId, tags] = [row.businessId ?? '', JSON.parse(row.tags ?? '[]') as readonly string[]];
  const eventVariables = from === 'BEGINNING' ? (firstElement?.variables ?? []) : [];
  // Collect the variables that the restarted instance is certain to get. Those of multi-instance bodies and ad-hoc sub-processes
  // are left out, because a restart runs these again from their beginning.
  const certain = [
    firstVariables,
    eventVariables,
    ...elements.flatMap((each) => (UNLISTED_CONTENT.includes(each.type) ? [] : [each.variables])),
  ];
  return {
    from,
    startedBy: row.startedBy ?? '',
    businessId,
    tags,
    gap: gapOf(database, row) ?? gapOfCancellation(from, cancellation !== undefined, elements.length),
    isMigrated,
    wasSuspended: done.lastIndexOf('SUSPEND') > done.lastIndexOf('RESUME'),
    hasRuntimeInstructions: changes.some(({ description }) =>
      description?.includes(RUNTIME_INSTRUCTIONS_LABEL),
    ),
    continuation:
      row.point === RESTART_POINTS.indexOf('CANCELLATION')
        ? { hasFirstVariables: row.hasFirstVariables === 1 }
        : null,
    firstVariables,
    firstElement,
    messageLock: lock === undefined ? null : { correlationKey: lock.correlationKey },
    position: cancellation?.position ?? 0,
    elements,
    runs,
    flows: database.prepare<RestartSource['flows'][number]>(FLOWS).all(key, definition),
    details: {
      ...detailsOf(database, row, elements, {
        canceledAt: termination?.position ?? null,
        suspendedAt: lastPositionOf('SUSPEND'),
      }),
      unknownProgressBefore: row.unknownProgressBefore,
      migratedAt: isMigrated ? lastPositionOf('MIGRATE') : 0,
    },
    repeatedValues: repeatedValuesOf(
      database,
      key,
      certain.flat().flatMap(([name, value]) => (value === null ? [] : { name, value })),
      [
        businessId,
        ...tags,
        ...elements.flatMap(({ variables }) => variables.flatMap(([, value]) => value ?? [])),
        ...elements.flatMap(({ userTask }) =>
          Object.values(userTask?.attributes ?? {})
            .flat()
            .filter((each) => typeof each === 'string'),
        ),
        ...elements.flatMap(({ subscriptions }) =>
          subscriptions.flatMap((each) => [each.messageName, each.correlationKey]),
        ),
      ],
    ),
  };
}

function firstElementOf(database: Database, instance: number): RestartSource['firstElement'] {
  const row = database
    .prepare<{ key: number; elementId: string; type: number; startedMs: number }>(FIRST_ELEMENT)
    .get(instance);
  if (row === undefined) return null;
  const type = BPMN_ELEMENT_TYPES[row.type] ?? 'UNSPECIFIED';
  const end = database
    .prepare<{ position: number }>(END_OF_EVENT_VARIABLES)
    .get(instance, row.key, row.startedMs);
  const position = type === 'START_EVENT' ? (end?.position ?? 0) : 0;
  return {
    elementId: row.elementId,
    type,
    variables: variablesAt(database, instance, [row.key], position).get(row.key) ?? [],
  };
}

function gapOf(database: Database, row: SourceRow): string | undefined {
  if (row.since === 0) return 'It was imported, or began before the history that is kept.';
  if (row.isTrimmed === 1) return 'Its old history was removed while it was running.';
  const isInGap = readGaps(database, partitionOfKey(row.key as Key)).some(
    (gap) => gap.fromPosition <= (row.until ?? Infinity) && gap.untilPosition >= row.since,
  );
  return isInGap || row.isOutcomeUnknown === 1
    ? 'The history has a gap in the time in which it ran.'
    : undefined;
}

function gapOfCancellation(from: RestartPoint, isKnown: boolean, elementCount: number): string | null {
  if (from === 'BEGINNING') return null;
  if (!isKnown) return 'The history does not record when its cancellation began.';
  return elementCount > MAX_RESTARTED_ELEMENTS
    ? `It had more than ${MAX_RESTARTED_ELEMENTS} active elements (MAX_RESTARTED_ELEMENTS).`
    : null;
}
