/**
 * Reads from the audit log who caused the events on one page of an instance's timeline. Only the audit entries that the caller
 * may read are used.
 */
import { AUDITED_ENTITIES, AUDITED_OPERATIONS, type AuditedOperation } from '@grevy/protocol';
import { SKIPPED_ROW_LABEL } from '@grevy/protocol/audited-kinds';
import { AuditResult, type AuditRow } from '../../entities/audit-logs/row.js';
import { NoteKind } from '../../entities/instance-notes/row.js';
import type { Database } from '../../storage/sqlite.js';
import { ACTOR_COLUMNS, type ActorColumns, actorOf, JOIN_ACTOR } from '../actor.js';
import type { CallTree, TreeInstance } from './call-tree.js';
import type { EventFacts } from './event-facts.js';
import { type EventRow, isAbout, isOperation, SUCCEEDED } from './event-rows.js';

type Entry = AuditRow & ActorColumns;

/**
 * Selects the audit entries with the given keys. It also treats the keys as entity keys, and selects the entries about the
 * creation, completion, resolution or cancellation of those entities. All migration entries are included, because a migration's
 * target version has to be read from the entry of the next migration.
 */
const ENTRIES = `, wanted AS (SELECT value FROM json_each(?))
  SELECT audit.*, ${ACTOR_COLUMNS} FROM audit ${JOIN_ACTOR} WHERE key IN wanted OR ${SUCCEEDED} AND (
    ${isOperation('MIGRATE')}
    OR entityKey IN wanted AND NOT ${isAbout('VARIABLE')} AND ${isOperation('CREATE', 'COMPLETE', 'RESOLVE', 'CANCEL')})
  ORDER BY key`;

/**
 * Selects the elements that the modification command at log position `?2` has activated. They are listed in the next modification
 * row of `instanceNotes`. If another modification was accepted before that row, the result is empty.
 */
const TARGETS = `
  SELECT m.elementId AS id, coalesce(nullif(trim(m.name), ''), m.elementId) AS name, m.id AS element FROM (
    SELECT * FROM instanceNotes WHERE instance = ?1 AND since > ?2 AND kind = ${NoteKind.MODIFICATION} ORDER BY since LIMIT 1) n
  CROSS JOIN json_each(n.elementIds) target CROSS JOIN elements m ON m.definition = n.definition AND m.elementId = target.value
  WHERE NOT EXISTS (SELECT 1 FROM commands INDEXED BY commandsByInstance
    WHERE instance = ?1 AND valueType = 'PROCESS_INSTANCE_MODIFICATION' AND position > ?2 AND position < n.since AND rejectionType IS NULL)`;

const PROCESS = `SELECT coalesce(nullif(trim(name), ''), processId) AS name, version
  FROM definitions JOIN processes p ON p.id = process WHERE key = ?`;

export class AuditEntries {
  readonly #entries: readonly Entry[];

  /**
   * Reads the audit entries for one page of events.
   * @param keys the keys of the audit entries to read, and of the entities whose actors are needed
   */
  constructor(
    private readonly database: Database,
    private readonly tree: CallTree,
    keys: readonly number[],
  ) {
    const { tables } = tree;
    this.#entries = database
      .prepare<Entry>(`${tables.sql}${ENTRIES}`)
      .all(...tables.parameters, JSON.stringify(keys));
  }

  /** Returns who has performed the operation on the entity. The result is empty if there is no such audit entry. */
  about(entityKey: number, operation: AuditedOperation): Partial<EventFacts> {
    const entry = this.#entries.find(
      (each) =>
        each.entityKey === entityKey &&
        each.result === AuditResult.SUCCESS &&
        operationOf(each) === operation,
    );
    if (entry === undefined) return {};
    return {
      ...authorOf(entry),
      ...(operation === 'CREATE' && { process: this.#process(entry.definition) }),
    };
  }

  /**
   * Returns the details of an entry in an instance's timeline that comes from the audit log: who made the change, and what was
   * changed.
   */
  eventOf({ key, position }: EventRow, instance: TreeInstance): EventFacts {
    const entry = this.#entries.find((each) => each.key === key);
    if (entry === undefined) return { kind: 'CHANGED' };
    return {
      ...authorOf(entry),
      elementInstance: entry.elementInstance,
      ...this.#changeOf(entry, instance, position),
    };
  }

  #changeOf(entry: Entry, instance: TreeInstance, position: number): EventFacts {
    const { description: text } = entry;
    const entity = AUDITED_ENTITIES[entry.entityType];
    if (entity === 'USER_TASK') return taskChangeOf(entry);
    // The timeline event names no element instance, because the variables may belong to several scopes.
    if (entity === 'VARIABLE') return { kind: 'VARIABLES_SET', elementInstance: null };
    if (text === 'Job retry') return { kind: 'JOB_RETRIED' };
    if (entity === 'JOB') return { kind: 'JOB_UPDATED' };
    switch (operationOf(entry)) {
      case 'MIGRATE':
        return { kind: 'MIGRATED', process: this.#process(this.#targetOf(entry, instance)) };
      case 'SUSPEND':
        return { kind: 'SUSPENDED' };
      case 'RESUME':
        return { kind: 'RESUMED' };
      case 'CANCEL':
        return { kind: 'CANCELING' };
      case 'MODIFY':
        if (text !== null)
          return { kind: text.startsWith(SKIPPED_ROW_LABEL) ? 'ROW_SKIPPED' : 'CHANGED', text };
        return { kind: 'MODIFIED', targets: this.#targetsOf(instance, position) };
      default:
        return { kind: 'CHANGED', text };
    }
  }

  #targetsOf({ key }: TreeInstance, position: number): EventFacts['targets'] {
    return this.database
      .prepare<{ id: string; name: string; element: number }>(TARGETS)
      .all(key, position)
      .filter(({ element }) => !this.tree.hiddenElements.has(element))
      .map(({ id, name }) => ({ id, name }));
  }

  /**
   * Returns the process definition to which an instance was migrated. The audit entry of a batch migration names the target
   * definition. The entry of a single migration names the source, so the target is read from the next migration's entry, or from
   * the instance if there is none.
   */
  #targetOf(migration: Entry, instance: TreeInstance): number | null {
    if (migration.batch !== null) return migration.definition;
    const next = this.#entries.find(
      (each) => each.key > migration.key && each.instance === instance.key && operationOf(each) === 'MIGRATE',
    );
    if (next === undefined) return instance.definition;
    return next.batch === null ? next.definition : null;
  }

  #process(definition: number | null): EventFacts['process'] {
    return this.database.prepare<{ name: string; version: number }>(PROCESS).get(definition);
  }
}

function taskChangeOf(entry: Entry): EventFacts {
  const { result, description: text, assignee, assigneeType } = entry;
  if (result !== AuditResult.SUCCESS) return { kind: 'TASK_CHANGE_DENIED', text };
  if (operationOf(entry) === 'UPDATE') return { kind: 'TASK_UPDATED' };
  if (assignee === null) return { kind: 'TASK_UNASSIGNED' };
  return { kind: assigneeType === 'GROUP' ? 'TASK_ASSIGNED_TO_GROUP' : 'TASK_ASSIGNED', assignee };
}

function operationOf({ operationType }: Entry): AuditedOperation | undefined {
  return AUDITED_OPERATIONS[operationType];
}

function authorOf(entry: Entry): Pick<EventFacts, 'actor' | 'isBatchOperation'> {
  return { actor: actorOf(entry), isBatchOperation: entry.batch !== null };
}
