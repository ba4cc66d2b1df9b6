/** A modification may terminate elements of other process instances. Each of these instances gets an audit entry of its own. */
import {
  type AnyRecord,
  AUDITED_ENTITIES,
  AUDITED_OPERATIONS,
  keyToText,
  makeKey,
  type RecordOf,
} from '@grevy/protocol';
import type { Tables } from '../../projection/tables.js';
import { tenantOfInstance } from '../commands/command-place.js';
import { AuditResult, type AuditRow } from './row.js';
import { type Subject, withinInstance } from './subjects.js';

const MODIFICATION = {
  entityType: AUDITED_ENTITIES.indexOf('PROCESS_INSTANCE'),
  operationType: AUDITED_OPERATIONS.indexOf('MODIFY'),
  result: AuditResult.SUCCESS,
} as const;

const LATEST_MODIFICATION = `SELECT actor FROM auditLog WHERE instance = ? AND operationType = ${MODIFICATION.operationType}
  AND result = ${MODIFICATION.result} AND description IS NULL ORDER BY key DESC LIMIT 1`;

export class ForeignTerminations {
  /**
   * The audit entries of large requests that the engine applies in several batches, by process instance. They are kept because
   * the records of the later batches do not say who sent the request (ADR 271).
   */
  readonly #repairs = new Map<number, AuditRow>();

  constructor(private readonly tables: Tables) {}

  remember(event: RecordOf<'PROCESS_INSTANCE_REPAIR'>): void {
    const entry = this.#entryOfCommand(event);
    if (event.intent === 'ENDED') this.#repairs.delete(event.value.processInstanceKey);
    else if (entry !== undefined) this.#repairs.set(event.value.processInstanceKey, entry);
  }

  /**
   * Returns the data of an audit entry for each other process instance in which this modification has terminated an element. The
   * key of each audit entry is derived from the log position at which that element ended.
   */
  subjectsOf(event: RecordOf<'PROCESS_INSTANCE_MODIFICATION'>): Iterable<Subject> {
    const { tables } = this;
    const subjects = new Map<number, Subject>();
    for (const { elementInstanceKey: key } of event.value.terminateInstructions) {
      // A terminate instruction may also name a whole process instance, which has no row among the element instances.
      const element = tables.elementInstances.find(key);
      const instance = element?.instance ?? key;
      const until = (element ?? tables.processInstances.find(key))?.until ?? null;
      if (until === null || instance === event.key || subjects.has(instance)) continue;
      subjects.set(instance, {
        ...MODIFICATION,
        ...withinInstance(tables, instance, key),
        key: makeKey(event.partitionId, until),
        entityKey: instance,
        tenantId: tenantOfInstance(tables, instance),
        actor: this.#actorOf(event),
        description: `Elements terminated by a modification of instance ${keyToText(event.key)}`,
      });
    }
    return subjects.values();
  }

  #actorOf(event: AnyRecord): number | null {
    const entry =
      this.#entryOfCommand(event) ??
      this.#repairs.get(event.key) ??
      // A large modification is applied in several batches. If the projection has restarted between two of them, `#repairs` is
      // empty, so the audit entry is read from the database.
      this.tables.statements.prepared<Pick<AuditRow, 'actor'>>(LATEST_MODIFICATION).get(event.key);
    return entry?.actor ?? null;
  }

  #entryOfCommand({ partitionId, sourceRecordPosition }: AnyRecord): AuditRow | undefined {
    return this.tables.auditLog.find(makeKey(partitionId, sourceRecordPosition));
  }
}
