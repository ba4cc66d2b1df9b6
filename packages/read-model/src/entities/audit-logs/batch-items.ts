/** Creates the audit entries for the items of batch operations. Their actor is the creator of the operation. */
import {
  AUDITED_ENTITIES,
  AUDITED_OPERATIONS,
  type AuditedEntity,
  type AuditedOperation,
  type BatchOperationCreationValue,
  type BatchOperationType,
  type Key,
  keyToText,
  type RecordOf,
} from '@grevy/protocol';
import { MAX_CACHED_BATCH_OPERATIONS } from '../../limits.js';
import type { Tables } from '../../projection/tables.js';
import type { BatchOperationRow } from '../batch-operations/row.js';
import { tenantOfInstance } from '../commands/command-place.js';
import { senderOf } from '../variables/authors.js';
import { placeOfDeletedInstance } from './removed-instances.js';
import { AuditResult } from './row.js';
import { type Subject, withinInstance } from './subjects.js';

type Operation = Pick<
  BatchOperationCreationValue,
  'batchOperationType' | 'senderKind' | 'senderName' | 'tenantIds'
>;

const ITEMS: Readonly<Record<BatchOperationType, readonly [AuditedEntity, AuditedOperation]>> = {
  CANCEL_PROCESS_INSTANCE: ['PROCESS_INSTANCE', 'CANCEL'],
  SUSPEND_PROCESS_INSTANCE: ['PROCESS_INSTANCE', 'SUSPEND'],
  RESUME_PROCESS_INSTANCE: ['PROCESS_INSTANCE', 'RESUME'],
  MIGRATE_PROCESS_INSTANCE: ['PROCESS_INSTANCE', 'MIGRATE'],
  MODIFY_PROCESS_INSTANCE: ['PROCESS_INSTANCE', 'MODIFY'],
  DELETE_PROCESS_INSTANCE: ['PROCESS_INSTANCE', 'DELETE'],
  DELETE_DECISION_INSTANCE: ['DECISION', 'DELETE'],
  RESOLVE_INCIDENT: ['INCIDENT', 'RESOLVE'],
  UPDATE_JOB: ['JOB', 'UPDATE'],
};

export class AuditedBatchItems {
  /**
   * The latest batch operations, by key. They are cached because a new operation cannot be looked up in the database until the
   * next write.
   */
  readonly #operations = new Map<Key, Operation>();

  constructor(private readonly tables: Tables) {}

  remember(key: Key, operation: Operation): void {
    const [oldest] = this.#operations.keys();
    if (oldest !== undefined && this.#operations.size >= MAX_CACHED_BATCH_OPERATIONS)
      this.#operations.delete(oldest);
    this.#operations.set(key, operation);
  }

  /**
   * Returns the fields of the audit entry for one item of a batch operation, such as the affected entity and the actor. Returns
   * undefined if the item was skipped, or if the batch operation is not in the read model.
   */
  subjectOf({ key, intent, value }: RecordOf<'BATCH_OPERATION_EXECUTION'>): Subject | undefined {
    const { tables } = this;
    const operation = this.#operations.get(key) ?? this.#stored(key);
    if (operation === undefined || intent === 'SKIPPED') return undefined;
    const { batchOperationType: batchType, senderKind: kind, senderName: name, tenantIds } = operation;
    const [entityType, operationType] = ITEMS[batchType];
    const { itemKey } = value;
    const instance =
      tables.processInstances.find(itemKey)?.key ??
      tables.incidents.find(itemKey)?.instance ??
      tables.jobs.find(itemKey)?.instance ??
      null;
    return {
      ...withinInstance(tables, instance, itemKey),
      entityType: AUDITED_ENTITIES.indexOf(entityType),
      operationType: AUDITED_OPERATIONS.indexOf(operationType),
      entityKey: itemKey,
      actor: senderOf(tables, { sender: kind === 'none' ? undefined : { kind, name } }),
      tenantId:
        tenantOfInstance(tables, instance) ?? (tenantIds.length === 1 ? (tenantIds[0] ?? null) : null),
      ...(batchType === 'DELETE_PROCESS_INSTANCE' && placeOfDeletedInstance(tables, itemKey)),
      batch: key,
      batchType,
      result: intent === 'FAILED' ? AuditResult.FAIL : AuditResult.SUCCESS,
      description: value.errorMessage === '' ? null : value.errorMessage,
    };
  }

  #stored(key: Key): Operation | undefined {
    const row = this.tables.statements
      .prepared<Pick<BatchOperationRow, 'type' | 'actorType' | 'actorId' | 'tenantIds'>>(
        'SELECT type, actorType, actorId, tenantIds FROM batchOperations WHERE batchOperationKey = ?',
      )
      .get(keyToText(key));
    if (row === undefined) return undefined;
    // The cast is safe, because the columns were written from the fields of an `Operation`.
    const operation = {
      batchOperationType: row.type,
      senderKind: (row.actorType ?? 'none').toLowerCase(),
      senderName: row.actorId ?? '',
      tenantIds: JSON.parse(row.tenantIds ?? '[]') as unknown,
    } as Operation;
    this.remember(key, operation);
    return operation;
  }
}
