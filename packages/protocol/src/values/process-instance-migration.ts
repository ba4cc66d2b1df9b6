/** PROCESS_INSTANCE_MIGRATION (spec 03 §12): a client moves a process instance to another process definition. */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { banningCommand, command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import {
  SINCE_8_9,
  STORED_ONLY_SINCE_1_1,
  STORED_ONLY_SINCE_1_4,
  STORED_ONLY_SINCE_1_5,
  STORED_ONLY_SINCE_1_6,
  STORED_ONLY_SINCE_1_7,
  STORED_ONLY_SINCE_8_9,
  STORED_ONLY_SINCE_HARDENING,
} from '../schema/since.js';

/** The element of the new definition that takes the place of one of the old definition. */
export const mappingInstruction = object((field) => ({
  sourceElementId: field.identifier(''),
  targetElementId: field.identifier(''),
}));
export type MappingInstruction = Infer<typeof mappingInstruction>;

export const CHANGED_EVENT_PROPERTIES = [
  'MESSAGE_NAME',
  'CORRELATION_KEY',
  'SIGNAL_NAME',
  'TIMER',
  'CONDITION',
] as const;

/** A mapped catch event goes on waiting for something else than the new definition says (ADR 135). */
export const changedEvent = object((field) => ({
  /** In the new definition. */
  elementId: field.identifier(''),
  property: field.enumeration(CHANGED_EVENT_PROPERTIES),
  /** Both as a model has them, so never the value of a variable. */
  kept: field.string(''),
  target: field.string(''),
}));

/** A job keeps another type than the new definition gives it. The fields are those of a changed event. */
export const changedJob = object((field) => ({
  elementId: field.identifier(''),
  kept: field.string(''),
  target: field.string(''),
}));

/** The properties that an active element may keep from its old definition. The order is stored, so only append to this list. */
export const KEPT_PROPERTIES = [
  ...CHANGED_EVENT_PROPERTIES,
  'JOB_TYPE',
  'RETRIES',
  'JOB_PRIORITY',
  'HEADER',
  'LINKED_RESOURCE',
  'INPUT',
  'OUTPUT',
  'ASSIGNEE',
  'CANDIDATE_GROUPS',
  'CANDIDATE_USERS',
  'DUE_DATE',
  'FOLLOW_UP_DATE',
  'TASK_PRIORITY',
  'FORM',
  'LISTENERS',
  'IMPLEMENTATION',
  'RESULT',
  'CALLED_PROCESS',
  'BUSINESS_ID',
  'PARENT_VARIABLES',
  'INPUT_COLLECTION',
  'INPUT_ELEMENT',
  'ACTIVE_ELEMENTS',
] as const;
export type KeptPropertyName = (typeof KEPT_PROPERTIES)[number];

/** The first four are options of a migration. RESTART moves the token of an element to that element. Append only. */
export const MIGRATION_REMEDIES = [
  'RESUBSCRIBE',
  'RECREATE_JOB',
  'UPDATE_TASK',
  'REPLACE_FORM',
  'RESTART',
  'NONE',
] as const;
export type MigrationRemedy = (typeof MIGRATION_REMEDIES)[number];

/** An active element or its event keeps something that the new definition declares otherwise (ADR 135). */
export const keptProperty = object((field) => ({
  /** In the new definition. */
  elementId: field.identifier(''),
  property: field.enumeration(KEPT_PROPERTIES),
  /** The name of the header, the input or another property of which an element has several. */
  name: field.string(''),
  /** Both as a model has them, so never the value of a variable. Empty if the model lacks the property. */
  kept: field.string(''),
  target: field.string(''),
  remedy: field.enumeration(MIGRATION_REMEDIES),
  /** The element to which the remedy is applied. It differs from `elementId` if an event needs a restart of its activity. */
  remedyElementId: field.identifier(''),
}));
export type KeptPropertyValue = Infer<typeof keptProperty>;

/** How the tokens of an instance may fail to fit the new definition (spec 30 §8.9). The order is stored: append only. */
export const TOKEN_CONFLICTS = [
  'STUCK_JOIN',
  'UNJOINED_TOKENS',
  'REPEATED_STEP',
  'SKIPPED_STEP',
  'TOO_LARGE',
] as const;

/** All ids are those of the new definition. */
export const tokenConflict = object((field) => ({
  kind: field.enumeration(TOKEN_CONFLICTS),
  /** The join, one of the unjoined tokens, the step, or the process that is too large to be checked. */
  elementId: field.identifier(''),
  /** The end of the branch that gets no token, or the other unjoined token. */
  otherElementId: field.identifier(''),
  /** The first steps that both of the unjoined tokens would run. */
  repeatedIds: field.identifiers(),
  /** A modification after which the instance has no conflict left. Both are empty if none was found. */
  activateIds: field.identifiers(),
  terminateIds: field.identifiers(),
}));
export type TokenConflictValue = Infer<typeof tokenConflict>;

/** A catch event of the new definition that the migration subscribes to, although its time has passed or its condition is true. */
export const immediateEvent = object((field) => ({
  elementId: field.identifier(''),
  isTimer: field.boolean(false),
}));

/** A declaration of an earlier definition that an element instance keeps, or its job or subscription with the key `ownerKey`. */
export const keptDeclaration = object((field) => ({
  ownerKey: field.key(),
  property: field.enumeration(KEPT_PROPERTIES),
  name: field.string(''),
  text: field.string(''),
}));
export type KeptDeclaration = Infer<typeof keptDeclaration>;

/** A process that an instance has left for one with another id, and whose buffered messages it may have received. */
export const formerProcess = object((field) => ({
  processId: field.identifier(''),
  leftMs: field.long(0),
}));

/** The end of the rejection of a migration whose `fingerprint` is outdated. */
export const MOVED_SINCE_DRY_RUN = 'it has moved on since its dry run.';

export const processInstanceMigration = object((field) => ({
  processInstanceKey: field.key(),
  targetProcessDefinitionKey: field.key(NO_KEY),
  mappingInstructions: field.listOf(mappingInstruction),
  /** Our own: elements without an instruction are mapped to those with the same id; an empty target id excludes one. */
  mapsEqualIds: field.boolean(false, SINCE_8_9),
  /** Our own: catch events of the new definition that are to wait for what that says, although they are mapped. */
  resubscribedIds: field.identifiers(STORED_ONLY_SINCE_HARDENING),
  /** Our own: asks for `changedEvents`, which an older gateway could not read. */
  reportsChangedEvents: field.boolean(false, STORED_ONLY_SINCE_HARDENING),
  /** This field is set in MIGRATED and CHECKED. */
  changedEvents: field.listOf(changedEvent, STORED_ONLY_SINCE_HARDENING),
  /** Our own: elements of the new definition whose jobs are created anew if anything about them differs. */
  recreatedJobIds: field.identifiers(STORED_ONLY_SINCE_1_1),
  reportsChangedJobs: field.boolean(false, STORED_ONLY_SINCE_1_1),
  changedJobs: field.listOf(changedJob, STORED_ONLY_SINCE_1_1),
  /** Our own: user tasks of the new definition whose open tasks get the form that a new task would get. */
  replacedFormIds: field.identifiers(STORED_ONLY_SINCE_1_4),
  /** This field is set in PROCESS_LEFT. */
  formerProcesses: field.listOf(formerProcess, STORED_ONLY_SINCE_1_5),
  /** Our own: native user tasks of the new definition whose open tasks get the properties that it has changed. */
  updatedTaskIds: field.identifiers(STORED_ONLY_SINCE_1_5),
  reportsKeptProperties: field.boolean(false, STORED_ONLY_SINCE_1_5),
  /** This field is set in MIGRATED and CHECKED. It includes the changed events and jobs, which older gateways ask for. */
  keptProperties: field.listOf(keptProperty, STORED_ONLY_SINCE_1_5),
  /** This field is set in DECLARATIONS_KEPT. */
  keptDeclarations: field.listOf(keptDeclaration, STORED_ONLY_SINCE_1_5),
  /** This field is set in INPUTS_DROPPED. */
  droppedInputs: field.identifiers(STORED_ONLY_SINCE_1_5),
  /** Our own: asks for `tokenConflicts` and `fingerprint`. */
  reportsTokenConflicts: field.boolean(false, STORED_ONLY_SINCE_1_6),
  /** This field is set in MIGRATED and CHECKED. */
  tokenConflicts: field.listOf(tokenConflict, STORED_ONLY_SINCE_1_6),
  /** MIGRATED and CHECKED have that of the instance before the migration. A command that has one is rejected unless the instance still has it. */
  fingerprint: field.string('', STORED_ONLY_SINCE_1_6),
  /** Our own: asks for `immediateEvents`. */
  reportsImmediateEvents: field.boolean(false, STORED_ONLY_SINCE_1_7),
  /** This field is set in MIGRATED and CHECKED. */
  immediateEvents: field.listOf(immediateEvent, STORED_ONLY_SINCE_1_7),
}));
export type ProcessInstanceMigrationValue = Infer<typeof processInstanceMigration>;
export type MigrationReport = Pick<
  ProcessInstanceMigrationValue,
  | 'changedEvents'
  | 'changedJobs'
  | 'keptProperties'
  | 'reportsKeptProperties'
  | 'tokenConflicts'
  | 'reportsTokenConflicts'
  | 'fingerprint'
  | 'immediateEvents'
>;

export const processInstanceMigrationIntents = {
  MIGRATE: banningCommand(0),
  MIGRATED: event(1),
  /** Our own: a dry run for the instance with the key of the command (ADR 135). */
  CHECK: command(100, STORED_ONLY_SINCE_8_9),
  CHECKED: event(101, STORED_ONLY_SINCE_8_9),
  /** Our own: the ids of other elements that the element instance with the key of the event holds have changed. */
  REFERENCES_MIGRATED: event(102, STORED_ONLY_SINCE_8_9),
  /** Our own: the process instance holds the correlation key of its start message in the target process now (ADR 135). */
  START_LOCK_MIGRATED: event(103, STORED_ONLY_SINCE_HARDENING),
  /** Our own: the listener whose job was canceled no longer counts as started, because its job is created anew. */
  EXECUTION_LISTENER_RESET: event(104, STORED_ONLY_SINCE_1_1),
  TASK_LISTENER_RESET: event(105, STORED_ONLY_SINCE_1_1),
  /** Our own: the process instance has moved to a process with another id (ADR 135). */
  PROCESS_LEFT: event(106, STORED_ONLY_SINCE_1_5),
  /** Our own: all that the element instance keeps of earlier definitions, so that a later migration can still replace it. */
  DECLARATIONS_KEPT: event(107, STORED_ONLY_SINCE_1_5),
  /** Our own: the element instance loses the local variables of input mappings that the new definition lacks. */
  INPUTS_DROPPED: event(108, STORED_ONLY_SINCE_1_5),
} as const;
