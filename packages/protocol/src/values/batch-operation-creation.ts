/**
 * BATCH_OPERATION_CREATION (spec 20 §11, ADR 124): the action that a batch operation applies to each item, and the caller who
 * requested it.
 */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  STORED_ONLY_SINCE_1_1,
  STORED_ONLY_SINCE_1_4,
  STORED_ONLY_SINCE_1_5,
  STORED_ONLY_SINCE_2_0,
  STORED_ONLY_SINCE_8_10,
  STORED_ONLY_SINCE_HARDENING,
} from '../schema/since.js';
import { mappingInstruction } from './process-instance-migration.js';

/** The types of batch operations. Their indexes are stored, so only append to this list. */
const BATCH_OPERATION_TYPES = [
  'CANCEL_PROCESS_INSTANCE',
  'RESOLVE_INCIDENT',
  'MIGRATE_PROCESS_INSTANCE',
  'MODIFY_PROCESS_INSTANCE',
  'DELETE_PROCESS_INSTANCE',
  'DELETE_DECISION_INSTANCE',
  'UPDATE_JOB',
  'SUSPEND_PROCESS_INSTANCE',
  'RESUME_PROCESS_INSTANCE',
] as const;
export type BatchOperationType = (typeof BATCH_OPERATION_TYPES)[number];

/** The changes that an UPDATE_JOB operation applies, with the same fields as the command JOB UPDATE. */
const jobChanges = object((field) => ({
  changedAttributes: field.identifiers(),
  retries: field.int(-1),
  timeout: field.long(-1),
  priority: field.int(0),
}));

const NO_JOB_CHANGES = jobChanges.create({});

export const batchOperationCreation = object((field) => ({
  /**
   * The key of the batch operation. A client's command does not have it yet. The partition that this key belongs to coordinates
   * the operation.
   */
  batchOperationKey: field.key(NO_KEY),
  batchOperationType: field.enumeration(BATCH_OPERATION_TYPES),
  /** The target of a migration. */
  targetProcessDefinitionKey: field.key(NO_KEY),
  mappingInstructions: field.listOf(mappingInstruction),
  /** The elements to move, if the operation is a modification. */
  moveInstructions: field.listOf(mappingInstruction),
  /**
   * This field and the next three are copied from the envelope of the client's command, and are passed on to the command of each
   * item.
   */
  tenantIds: field.identifiers(),
  senderKind: field.enumeration(['none', 'user', 'client'], 'none'),
  senderName: field.string(''),
  /** The client's operation reference, a 64-bit integer as decimal text; empty if the client gave none. */
  operationReference: field.string(''),
  /** Whether a migration also maps the elements that have the same ID in both definitions. */
  mapsEqualIds: field.boolean(false),
  resubscribedIds: field.identifiers(STORED_ONLY_SINCE_HARDENING),
  /** The changes that an UPDATE_JOB operation makes to each job. Every UPDATE_JOB operation sets it. */
  jobChanges: field.object(jobChanges, NO_JOB_CHANGES, STORED_ONLY_SINCE_8_10),
  /** Whether a suspension or resumption also applies to called process instances. */
  includesCalledInstances: field.boolean(false, STORED_ONLY_SINCE_8_10),
  /** Whether a cancellation skips the cancel listeners. */
  skipsListeners: field.boolean(false, STORED_ONLY_SINCE_1_1),
  /** Whether a deletion of process instances is an erasure, which also deletes their documents and messages (ADR 125). */
  isErasure: field.boolean(false, STORED_ONLY_SINCE_1_1),
  /** This field and the following ones are options of a migration, as in PROCESS_INSTANCE_MIGRATION. */
  recreatedJobIds: field.identifiers(STORED_ONLY_SINCE_1_1),
  replacedFormIds: field.identifiers(STORED_ONLY_SINCE_1_4),
  updatedTaskIds: field.identifiers(STORED_ONLY_SINCE_1_5),
  /** These two fields also apply to moves. */
  rejectsConflicts: field.boolean(false, STORED_ONLY_SINCE_2_0),
  acceptedConflictIds: field.identifiers(STORED_ONLY_SINCE_2_0),
}));
export type BatchOperationCreationValue = Infer<typeof batchOperationCreation>;

export const batchOperationCreationIntents = {
  CREATE: command(0),
  CREATED: event(1),
} as const;
