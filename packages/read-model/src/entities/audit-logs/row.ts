/** The rows of the audit log. `storage/schema.ts` explains the columns that many tables have. */
import type { TableDescription } from '../../storage/row-table.js';

export interface AuditLogTables {
  readonly auditedToolCalls: AuditedToolCallRow;
  readonly auditLog: AuditRow;
  readonly auditedInstances: AuditedInstanceRow;
}

/**
 * A process instance whose history was deleted or has expired, but which still has audit entries. These entries expire together
 * with this row.
 */
export interface AuditedInstanceRow {
  readonly instance: number;
  readonly process: number;
  readonly definition: number;
  /** The root of the call hierarchy, which may be the instance itself. Null if it is not known. */
  readonly root: number | null;
  /**
   * The time at which the instance was deleted. If it expired instead, this is its end time or the time of its newest audit
   * entry, whichever is later.
   */
  readonly lastMs: number;
}

/** The details of an MCP tool call. Only the audit entries of such calls have this row. */
export interface AuditedToolCallRow {
  readonly entry: number;
  readonly toolName: string;
}

export const AuditResult = { FAIL: 0, SUCCESS: 1 } as const;

export interface AuditRow {
  /** The key is made of the partition and the position of the entry's record. */
  readonly key: number;
  readonly timestampMs: number;
  readonly entityType: number;
  readonly operationType: number;
  /** The result of the command, or null while it has none. */
  readonly result: number | null;
  /**
   * The value type of the log record that will show whether the audited command succeeded. Null if the next log record shows it.
   */
  readonly awaitedType: string | null;
  readonly actor: number | null;
  readonly tenantId: string | null;
  /** The key of the entity, or the ID or name of an entity that has no key, such as a user. */
  readonly entityKey: number | string | null;
  readonly instance: number | null;
  /** The key of the process definition, or null if the instance is unknown. */
  readonly definition: number | null;
  readonly elementInstance: number | null;
  readonly decision: number | null;
  readonly requirements: number | null;
  readonly form: number | null;
  readonly resource: number | null;
  readonly deployment: number | null;
  readonly batch: number | null;
  readonly batchType: string | null;
  /** Details, such as the name of a variable or a resource, or why the command has failed. */
  readonly description: string | null;
  readonly userTask: number | null;
  /** The assignee of a user task, the member of a group, role or tenant, or the owner of an authorization. */
  readonly assignee: string | null;
  /** The type of `assignee`. It is null if the assignee is the user to whom a task was assigned. */
  readonly assigneeType: string | null;
}

export const AUDIT_LOG_TABLE: TableDescription<AuditRow> = {
  name: 'auditLog',
  fixed: [
    'timestampMs',
    'entityType',
    'operationType',
    'result',
    'awaitedType',
    'actor',
    'tenantId',
    'entityKey',
    'instance',
    'definition',
    'elementInstance',
    'decision',
    'requirements',
    'form',
    'resource',
    'deployment',
    'batch',
    'batchType',
    'description',
    'userTask',
    'assignee',
    'assigneeType',
  ],
  changing: [],
  isFinished: ({ result }) => result !== null,
};
