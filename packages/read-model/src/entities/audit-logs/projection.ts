/**
 * Writes the audit log of a partition. A command of a client opens an entry, and the records that follow from the command give the
 * entry its result. The result of a user task's command may follow from the jobs of its listeners. The key of an entry is made of
 * the position of its record.
 */
import {
  type AnyRecord,
  AUDITED_ENTITIES,
  AUDITED_OPERATIONS,
  type AuditedOperation,
  formatAuditDescription,
  isRepeatedStart,
  makeKey,
  MAX_KEY_COUNTER,
  tenantForAudit,
  type ValueType,
  withNote,
} from '@grevy/protocol';
import { MAX_REJECTED_INSTRUCTIONS_LENGTH } from '../../limits.js';
import type { ProjectionStart, Projector } from '../../projection/projector.js';
import type { Tables } from '../../projection/tables.js';
import { namesForeignTenant } from '../commands/command-place.js';
import { senderOf } from '../variables/authors.js';
import { AUDIT_RULES, type AuditRule } from './audited-commands.js';
import { AuditedBatchItems } from './batch-items.js';
import { ForeignTerminations } from './foreign-terminations.js';
import { subjectOfInitialEntry } from './initial-data.js';
import { NotFoundLimit } from './not-found-limit.js';
import { subjectOfReport } from './reported-subjects.js';
import { subjectOfRules } from './rules.js';
import { AuditResult, type AuditRow } from './row.js';
import { type Subject, subjectOfCommand, subjectOfOutcome, subjectOfPart } from './subjects.js';
import { withoutBusinessId } from './value-erasure.js';

/** The entry of a command that has no result yet. */
interface OpenEntry {
  readonly row: AuditRow;
  /** The log position of the command whose resulting records will complete this audit entry. */
  position: number;
  /** If the command changes several resources or variables, one audit entry for each of them. They replace the entry in `row`. */
  readonly parts: AuditRow[];
  /** The command itself. It is undefined if the projection has restarted between the command and its result. */
  readonly command?: AnyRecord;
}

const USER_TASK = AUDITED_ENTITIES.indexOf('USER_TASK');

/**
 * The events with which a client's change of a user task begins. `CONTINUES_TASK_CHANGE` lists the records that may come between
 * such an event and the outcome of the change.
 */
const BEGINS_TASK_CHANGE: ReadonlySet<string> = new Set(['ASSIGNING', 'CLAIMING', 'UPDATING', 'COMPLETING']);
const CONTINUES_TASK_CHANGE: ReadonlySet<string> = new Set([
  'COMPLETE_TASK_LISTENER',
  'DENY_TASK_LISTENER',
  'MIGRATED',
  'CORRECTED',
]);

export function projectAuditLog(tables: Tables, { partitionId }: ProjectionStart): Projector<never> {
  const auditLog = new AuditLog(tables, partitionId);
  return { everyRecord: (record) => auditLog.apply(record) };
}

export class AuditLog {
  /** The entries without a result, by the position of their command. */
  readonly #open = new Map<number, OpenEntry>();
  /** The entries that wait for task listeners, by the key of the user task. */
  readonly #waiting = new Map<number, OpenEntry>();
  /** The routine commands of workers that have no result yet, by log position. */
  readonly #routine = new Map<number, AnyRecord>();
  readonly #batchItems: AuditedBatchItems;
  readonly #foreignTerminations: ForeignTerminations;
  readonly #notFoundLimit: NotFoundLimit;

  constructor(
    private readonly tables: Tables,
    private readonly partitionId: number,
  ) {
    this.#batchItems = new AuditedBatchItems(tables);
    this.#foreignTerminations = new ForeignTerminations(tables);
    this.#notFoundLimit = new NotFoundLimit(tables);
    const firstKey = makeKey(partitionId, 0);
    const open = tables.database
      .prepare<{ key: number }>(
        'SELECT key FROM auditLog INDEXED BY auditLogWithoutResult WHERE result IS NULL AND key BETWEEN ? AND ?',
      )
      .all(firstKey, makeKey(partitionId, MAX_KEY_COUNTER));
    for (const { key } of open) {
      const row = tables.auditLog.find(key);
      if (row === undefined) continue;
      const entry = { row, position: row.key - firstKey, parts: [] };
      this.#open.set(entry.position, entry);
      if (row.userTask !== null && row.awaitedType !== null) this.#waiting.set(row.userTask, entry);
    }
  }

  /** Updates the audit log for a record. It must be called for every record, before the record is applied to the other tables. */
  apply(record: AnyRecord): void {
    const { recordType, sourceRecordPosition } = record;
    // Only a command without a source position can begin an entry. Commands with one are the engine's own follow-up commands.
    if (recordType === 'COMMAND' && sourceRecordPosition <= 0) return this.#begin(record);
    if (this.#routine.size > 0) this.#endRoutine(record);
    if (record.valueType === 'USER_TASK' && recordType !== 'COMMAND_REJECTION') this.#resume(record);
    const entry = this.#open.get(sourceRecordPosition);
    if (entry !== undefined) this.#continue(entry, record);
    if (recordType !== 'EVENT') return;
    if (record.valueType === 'IDENTITY_SETUP' && record.intent === 'ADDED') {
      const subject = subjectOfInitialEntry(this.tables, record.value);
      if (subject !== undefined) this.#add(record, subject);
    }
    // The rules with which a log begins change nothing.
    if (record.valueType === 'RULES' && sourceRecordPosition > 1 && record.value.changed.length > 0)
      this.#add(record, subjectOfRules(this.tables, record.value));
    if (record.valueType === 'PROCESS_INSTANCE_REPAIR') this.#foreignTerminations.remember(record);
    if (record.valueType === 'PROCESS_INSTANCE_MODIFICATION')
      for (const subject of this.#foreignTerminations.subjectsOf(record)) this.#add(record, subject);
    if (record.valueType === 'BATCH_OPERATION_CREATION') this.#batchItems.remember(record.key, record.value);
    if (record.valueType === 'BATCH_OPERATION_EXECUTION') {
      const subject = this.#batchItems.subjectOf(record);
      if (subject !== undefined) this.#add(record, subject);
    }
  }

  #begin(command: AnyRecord): void {
    if (command.valueType === 'AUDIT_ENTRY') {
      this.#add(command, subjectOfReport(this.tables, command));
    } else if (ruleOf(command.valueType)?.isRoutine?.(command) === true) {
      this.#routine.set(command.position, command);
    } else {
      this.#openEntry(command);
    }
  }

  /**
   * Stops tracking a routine worker command, such as a job completion, once its result appears in the log. Such a command gets an
   * audit entry only if it was rejected because it named an entity of another tenant.
   */
  #endRoutine(record: AnyRecord): void {
    for (const [position, command] of this.#routine) {
      if (position > record.sourceRecordPosition) return;
      this.#routine.delete(position);
      const isNotFound = position === record.sourceRecordPosition && record.rejectionType === 'NOT_FOUND';
      if (isNotFound && namesForeignTenant(this.tables, command)) this.#openEntry(command);
    }
  }

  #openEntry(command: AnyRecord): void {
    const rule = ruleOf(command.valueType);
    const operation = rule?.operations[command.intent];
    if (rule === undefined || operation === undefined || rule.isAudited?.(command) === false) return;
    const row = this.#add(command, {
      entityType: AUDITED_ENTITIES.indexOf(rule.entityType),
      operationType: AUDITED_OPERATIONS.indexOf(operation),
      actor: senderOf(this.tables, command),
      awaitedType: rule.awaitsOwnEvent === true ? command.valueType : null,
      ...subjectOfCommand(this.tables, command),
    });
    this.#open.set(command.position, { row, position: command.position, parts: [], command });
  }

  /**
   * Reopens the audit entry of a user task change that has waited for a task listener. The change continues in the records of
   * another command, such as the completion of the listener's job, so the entry is filed under that command's position.
   */
  #resume({ key, sourceRecordPosition }: AnyRecord): void {
    const entry = this.#waiting.get(key);
    if (entry === undefined) return;
    this.#open.delete(entry.position);
    entry.position = sourceRecordPosition;
    this.#open.set(sourceRecordPosition, entry);
  }

  #continue(entry: OpenEntry, record: AnyRecord): void {
    const { row, parts } = entry;
    const { recordType, valueType } = record;
    // An ERROR event does not end the audit entry. The command's rejection comes after it, and supplies the result.
    if (valueType === 'ERROR') return;
    if (valueType === 'VARIABLE_DOCUMENT' && record.intent === 'UPDATING') return;
    if (valueType === 'MESSAGE_CORRELATION' && record.intent === 'CORRELATING') return;
    if (valueType === 'USER_TASK' && recordType !== 'COMMAND_REJECTION') {
      const isOwn = row.entityType === USER_TASK || row.awaitedType === 'VARIABLE_DOCUMENT';
      if (isOwn && (row.userTask ?? record.key) === record.key)
        return this.#continueTaskChange(entry, record);
      if (row.userTask !== null) return;
    }
    if (row.awaitedType === null || row.awaitedType === valueType) return this.#end(entry, record);
    const hasParts = row.awaitedType === 'DEPLOYMENT' || row.awaitedType === 'VARIABLE_DOCUMENT';
    const part = hasParts && recordType === 'EVENT' ? subjectOfPart(record) : undefined;
    if (part === undefined) return;
    const { key: _key, ...common } = row;
    parts.push(this.#add(record, { ...common, ...part, awaitedType: null, result: AuditResult.SUCCESS }));
  }

  #continueTaskChange(entry: OpenEntry, record: AnyRecord): void {
    const { row } = entry;
    if (BEGINS_TASK_CHANGE.has(record.intent)) {
      this.tables.auditLog.put(
        Object.assign(row, { userTask: record.key, awaitedType: row.awaitedType ?? 'USER_TASK' }),
      );
      this.#waiting.set(record.key, entry);
    } else if (!CONTINUES_TASK_CHANGE.has(record.intent)) {
      this.#end(entry, record);
    }
  }

  #end(entry: OpenEntry, record: AnyRecord): void {
    const { row, parts } = entry;
    const { auditLog } = this.tables;
    this.#open.delete(entry.position);
    if (row.userTask !== null && this.#waiting.get(row.userTask) === entry)
      this.#waiting.delete(row.userTask);
    const isRejected = record.recordType === 'COMMAND_REJECTION';
    if (isRejected && !this.#keepsRejection(entry, record)) return auditLog.remove(row.key);
    const outcome: Subject = isRejected
      ? subjectOfRejection(entry, record)
      : { result: AuditResult.SUCCESS, ...subjectOfOutcome(record) };
    if (parts.length === 0) {
      auditLog.put(Object.assign(row, outcome, { awaitedType: null }));
      if (record.rejectionType === 'NOT_FOUND') this.#notFoundLimit.apply(row);
      return;
    }
    auditLog.remove(row.key);
    for (const part of parts) auditLog.put(Object.assign(part, { deployment: outcome.deployment ?? null }));
  }

  #keepsRejection({ row, command }: OpenEntry, rejection: AnyRecord): boolean {
    if (isRepeatedStart(rejection)) return false;
    const { rejectionType } = rejection;
    // No entry is written for a denied permission. The gateway already audits all denials, including those by a partition, so
    // that one rate limit covers them all (ADR 127).
    if (rejectionType === 'FORBIDDEN') return false;
    if (row.entityType !== USER_TASK) return true;
    // A rejected user task command gets an audit entry in only two cases: the task was in the wrong state (spec 31 §10), or it
    // belongs to another tenant.
    return (
      rejectionType === 'INVALID_STATE' || (command !== undefined && namesForeignTenant(this.tables, command))
    );
  }

  #add({ position, timestamp, value }: AnyRecord, subject: Subject): AuditRow {
    const row: AuditRow = {
      key: makeKey(this.partitionId, position),
      timestampMs: timestamp,
      entityType: 0,
      operationType: 0,
      result: null,
      awaitedType: null,
      actor: null,
      tenantId: null,
      entityKey: null,
      instance: null,
      definition: null,
      elementInstance: null,
      decision: null,
      requirements: null,
      form: null,
      resource: null,
      deployment: null,
      batch: null,
      batchType: null,
      description: null,
      userTask: null,
      assignee: null,
      assigneeType: null,
    };
    this.tables.auditLog.put(Object.assign(row, subject));
    if ('toolName' in value && value.toolName !== '')
      this.tables.statements.add(
        'INSERT OR REPLACE INTO auditedToolCalls (entry, toolName) VALUES (?, ?)',
        row.key,
        value.toolName,
      );
    return row;
  }
}

function subjectOfRejection({ row, command }: OpenEntry, { valueType, rejectionReason }: AnyRecord): Subject {
  const instructions = valueType === 'PROCESS_INSTANCE_CREATION' ? (row.description ?? '') : '';
  const detail = withNote(
    withoutBusinessId(rejectionReason),
    instructions.length > MAX_REJECTED_INSTRUCTIONS_LENGTH
      ? `${instructions.slice(0, MAX_REJECTED_INSTRUCTIONS_LENGTH - 1)}…`
      : instructions,
  );
  return {
    result: AuditResult.FAIL,
    description: formatAuditDescription({ kind: ruleOf(valueType)?.kind, detail }),
    tenantId: row.tenantId ?? (command === undefined ? null : tenantForAudit(command.authorizedTenants)),
  };
}

/** An `AuditRule` of any value type. */
interface AnyRule extends Pick<AuditRule<ValueType>, 'entityType' | 'kind' | 'awaitsOwnEvent'> {
  readonly operations: Readonly<Record<string, AuditedOperation | undefined>>;
  readonly isAudited?: (command: AnyRecord) => boolean;
  readonly isRoutine?: (command: AnyRecord) => boolean;
}

function ruleOf(valueType: ValueType): AnyRule | undefined {
  const rule = AUDIT_RULES[valueType];
  // A rule is only called with commands of its own value type.
  return typeof rule === 'string' ? undefined : (rule as AnyRule);
}
