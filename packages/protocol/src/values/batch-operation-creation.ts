/** BATCH_OPERATION_CREATION (spec 20 §11, ADR 124): what a batch operation does to each of its items, and for whom. */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  STORED_ONLY_SINCE_1_1,
  STORED_ONLY_SINCE_1_4,
  STORED_ONLY_SINCE_1_5,
  STORED_ONLY_SINCE_8_10,
  STORED_ONLY_SINCE_HARDENING,
} from '../schema/since.js';
import { mappingInstruction } from './process-instance-migration.js';

/** The order is stored: append only. */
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

/** The fields of JOB UPDATE. */
const jobChanges = object((field) => ({
  changedAttributes: field.identifiers(),
  retries: field.int(-1),
  timeout: field.long(-1),
  priority: field.int(0),
}));

const NO_JOB_CHANGES = jobChanges.create({});

export const batchOperationCreation = object((field) => ({
  /** No key in a client's command. The partition of the key coordinates the operation. */
  batchOperationKey: field.key(NO_KEY),
  batchOperationType: field.enumeration(BATCH_OPERATION_TYPES),
  /** Of a migration. */
  targetProcessDefinitionKey: field.key(NO_KEY),
  mappingInstructions: field.listOf(mappingInstruction),
  /** Of a modification. */
  moveInstructions: field.listOf(mappingInstruction),
  /** This field and the next three come from the envelope of the client's command: the items' commands get them. */
  tenantIds: field.identifiers(),
  senderKind: field.enumeration(['none', 'user', 'client'], 'none'),
  senderName: field.string(''),
  /** A 64-bit integer as decimal text; empty if the client gave none. */
  operationReference: field.string(''),
  /** Of a migration. */
  mapsEqualIds: field.boolean(false),
  resubscribedIds: field.identifiers(STORED_ONLY_SINCE_HARDENING),
  /** Of a job update. It always names an attribute, so the operation needs the feature level that knows its type. */
  jobChanges: field.object(jobChanges, NO_JOB_CHANGES, STORED_ONLY_SINCE_8_10),
  /** Of a suspension or a resumption. */
  includesCalledInstances: field.boolean(false, STORED_ONLY_SINCE_8_10),
  /** Of a cancellation. */
  skipsListeners: field.boolean(false, STORED_ONLY_SINCE_1_1),
  /** Of a deletion of process instances (ADR 125). */
  isErasure: field.boolean(false, STORED_ONLY_SINCE_1_1),
  /** Of a migration. */
  recreatedJobIds: field.identifiers(STORED_ONLY_SINCE_1_1),
  replacedFormIds: field.identifiers(STORED_ONLY_SINCE_1_4),
  updatedTaskIds: field.identifiers(STORED_ONLY_SINCE_1_5),
}));
export type BatchOperationCreationValue = Infer<typeof batchOperationCreation>;

export const batchOperationCreationIntents = {
  CREATE: command(0),
  CREATED: event(1),
} as const;
