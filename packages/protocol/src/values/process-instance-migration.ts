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
  STORED_ONLY_SINCE_2_0,
  STORED_ONLY_SINCE_8_9,
  STORED_ONLY_SINCE_HARDENING,
  STORED_ONLY_SINCE_2_2,
} from '../schema/since.js';

/** Maps an element of the old definition to the element of the new definition that replaces it. */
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

/**
 * Reports a mapped catch event that keeps waiting for its old trigger, although the new definition declares a different one (ADR
 * 135).
 */
export const changedEvent = object((field) => ({
  /** The ID of the catch event in the new definition. */
  elementId: field.identifier(''),
  property: field.enumeration(CHANGED_EVENT_PROPERTIES),
  /**
   * `kept` and `target` are the old and the new declaration as written in the models, so they never contain a variable's value.
   */
  kept: field.string(''),
  target: field.string(''),
}));

/**
 * Reports a job that keeps its old type, although the new definition declares a different one. The fields work as in
 * `changedEvent`.
 */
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

/**
 * The ways to make an element adopt the new definition. The first four are options of a migration, and RESTART activates the
 * element again. The indexes are stored, so only append to this list.
 */
export const MIGRATION_REMEDIES = [
  'RESUBSCRIBE',
  'RECREATE_JOB',
  'UPDATE_TASK',
  'REPLACE_FORM',
  'RESTART',
  'NONE',
] as const;
export type MigrationRemedy = (typeof MIGRATION_REMEDIES)[number];

/**
 * Reports a property that an active element or its event keeps, although the new definition declares it differently (ADR 135).
 */
export const keptProperty = object((field) => ({
  /** The ID of the element in the new definition. */
  elementId: field.identifier(''),
  property: field.enumeration(KEPT_PROPERTIES),
  /**
   * The name of the custom header, the input mapping or the like. It is set only for properties of which an element can have
   * several.
   */
  name: field.string(''),
  /**
   * `kept` and `target` are the old and the new declaration as written in the models, never a variable's value. Each is empty if
   * its model lacks the property.
   */
  kept: field.string(''),
  target: field.string(''),
  remedy: field.enumeration(MIGRATION_REMEDIES),
  /** The element to which the remedy is applied. It differs from `elementId` if an event needs a restart of its activity. */
  remedyElementId: field.identifier(''),
}));
export type KeptPropertyValue = Infer<typeof keptProperty>;

/**
 * The ways in which the tokens of an instance can conflict with the new definition (spec 30 §8.9). The indexes are stored, so
 * only append to this list.
 */
export const TOKEN_CONFLICTS = [
  'STUCK_JOIN',
  'UNJOINED_TOKENS',
  'REPEATED_STEP',
  'SKIPPED_STEP',
  'TOO_LARGE',
  'LOST_COMPENSATION',
  'NEW_COMPENSATION',
  'MOVED_COMPENSATION',
  'REPEATED_EVENT',
  'REPEATED_LISTENER',
  'SKIPPED_LISTENER',
  'MOVING_TOKEN',
] as const;

/** Reports a conflict that a migration or a move causes. In a migration, element IDs refer to the new definition. */
export const tokenConflict = object((field) => ({
  kind: field.enumeration(TOKEN_CONFLICTS),
  /**
   * The element that the conflict concerns. Depending on `kind`, it is a join that can never fire, the position of one of two
   * tokens that will never be joined, a step that would be repeated or skipped, a process that is too large to check, a
   * completed activity that would not be compensated, an event that would fire again, the element of a listener, or the scope of
   * a token that is between two elements.
   */
  elementId: field.identifier(''),
  /**
   * For a join that can never fire: the last element of the branch that will get no token. For two tokens that will never be
   * joined: the element that has the second token. For a lost compensation: its boundary event in the old definition. For a new
   * one: its handler. For a moved one: the throw event that would miss it. For a step that has moved into or out of a called
   * process: the call activity. For a repeated event: its ID in the old definition. For a listener: its job type. For
   * other work that a move would harm: one of `ConflictingWork`.
   */
  otherElementId: field.identifier(''),
  /**
   * For a conflict of two tokens that will never be joined: the IDs of the first elements that both tokens would reach. These
   * elements would run twice.
   */
  repeatedIds: field.identifiers(),
  /**
   * `activateIds` and `terminateIds` describe a modification that resolves all conflicts of the instance. Both are empty if none
   * was found.
   */
  activateIds: field.identifiers(),
  terminateIds: field.identifiers(),
  /** For a lost compensation or a repeated event: the event to which the old one can probably be mapped, if there is one. */
  suggestedElementId: field.identifier('', STORED_ONLY_SINCE_2_0),
  /** For a loop that a move would repeat or end early: the number of those rows. It is 0 below feature level 15. */
  rowCount: field.int(0, STORED_ONLY_SINCE_2_2),
}));
export type TokenConflictValue = Infer<typeof tokenConflict>;

/** The work that a move can harm. Each is a conflict of its own, so that the operator accepts exactly that harm. */
export type ConflictingWork =
  | 'finished-rows'
  | 'skipped-rows'
  | 'future-rows'
  | 'kept-result'
  | 'finished-work'
  | 'left-path';

/**
 * A catch event that fires right after the migration has subscribed to it, because its timer is already due or its condition is
 * already true.
 */
export const immediateEvent = object((field) => ({
  elementId: field.identifier(''),
  isTimer: field.boolean(false),
}));

/**
 * A model property for which a migration has kept the value of an earlier definition. `ownerKey` is the key of the element
 * instance, job or subscription that keeps it.
 */
export const keptDeclaration = object((field) => ({
  ownerKey: field.key(),
  property: field.enumeration(KEPT_PROPERTIES),
  name: field.string(''),
  text: field.string(''),
}));
export type KeptDeclaration = Infer<typeof keptDeclaration>;

/**
 * An earlier process of an instance that was migrated to a different process ID. It is remembered because the instance may have
 * received buffered messages under that ID.
 */
export const formerProcess = object((field) => ({
  processId: field.identifier(''),
  leftMs: field.long(0),
}));

export const processInstanceMigration = object((field) => ({
  processInstanceKey: field.key(),
  targetProcessDefinitionKey: field.key(NO_KEY),
  mappingInstructions: field.listOf(mappingInstruction),
  /**
   * Grevy's own option: elements without an instruction are mapped to the element with the same ID. An instruction with an empty
   * target excludes an element.
   */
  mapsEqualIds: field.boolean(false, SINCE_8_9),
  /** Grevy's own option: the mapped catch events that are subscribed again, as the new definition declares them. */
  resubscribedIds: field.identifiers(STORED_ONLY_SINCE_HARDENING),
  /** This flag and `changedEvents` have no effect any more, and remain so that stored records can be read. */
  reportsChangedEvents: field.boolean(false, STORED_ONLY_SINCE_HARDENING),
  changedEvents: field.listOf(changedEvent, STORED_ONLY_SINCE_HARDENING),
  /** Grevy's own option: the elements of the new definition whose jobs are created again if their declaration has changed. */
  recreatedJobIds: field.identifiers(STORED_ONLY_SINCE_1_1),
  /** This flag and `changedJobs` have no effect any more, and remain so that stored records can be read. */
  reportsChangedJobs: field.boolean(false, STORED_ONLY_SINCE_1_1),
  changedJobs: field.listOf(changedJob, STORED_ONLY_SINCE_1_1),
  /**
   * Grevy's own option: the IDs of user task elements in the new definition. Open tasks of these elements switch to the form that
   * the new definition specifies.
   */
  replacedFormIds: field.identifiers(STORED_ONLY_SINCE_1_4),
  /** The processes that the instance has left through migrations. It is set in PROCESS_LEFT. */
  formerProcesses: field.listOf(formerProcess, STORED_ONLY_SINCE_1_5),
  /**
   * Grevy's own option: the IDs of user task elements that are not job-based. Open tasks of these elements take over the
   * properties that the new definition has changed.
   */
  updatedTaskIds: field.identifiers(STORED_ONLY_SINCE_1_5),
  reportsKeptProperties: field.boolean(false, STORED_ONLY_SINCE_1_5),
  /**
   * The model properties for which the migrated instance keeps the old definition's value. The field is set in MIGRATED and
   * CHECKED.
   */
  keptProperties: field.listOf(keptProperty, STORED_ONLY_SINCE_1_5),
  /**
   * The model properties for which a migrated element instance keeps the value of an earlier definition. The field is set in
   * DECLARATIONS_KEPT.
   */
  keptDeclarations: field.listOf(keptDeclaration, STORED_ONLY_SINCE_1_5),
  /**
   * The names of the local variables that a migration removes, because the new definition has no input mapping for them. The
   * field is set in INPUTS_DROPPED.
   */
  droppedInputs: field.identifiers(STORED_ONLY_SINCE_1_5),
  /** Whether the sender asks for `tokenConflicts` and `fingerprint`. */
  reportsTokenConflicts: field.boolean(false, STORED_ONLY_SINCE_1_6),
  /** The conflicts between the instance's tokens and the new definition. It is set in MIGRATED and CHECKED. */
  tokenConflicts: field.listOf(tokenConflict, STORED_ONLY_SINCE_1_6),
  /**
   * In MIGRATED and CHECKED, a fingerprint of the instance's state before the migration. A command with a fingerprint is rejected
   * if the state no longer matches it.
   */
  fingerprint: field.string('', STORED_ONLY_SINCE_1_6),
  /** Whether the sender asks for `immediateEvents`. */
  reportsImmediateEvents: field.boolean(false, STORED_ONLY_SINCE_1_7),
  /** The catch events that trigger right after the migration. It is set in MIGRATED and CHECKED. */
  immediateEvents: field.listOf(immediateEvent, STORED_ONLY_SINCE_1_7),
  /** Whether `tokenConflicts` also has the conflicts of compensations. */
  reportsCompensations: field.boolean(false, STORED_ONLY_SINCE_2_0),
  /** Grevy's own option: a harmful conflict rejects the migration, unless `acceptedConflictIds` names it (spec 30 §8.11). */
  rejectsConflicts: field.boolean(false, STORED_ONLY_SINCE_2_0),
  acceptedConflictIds: field.identifiers(STORED_ONLY_SINCE_2_0),
}));
export type ProcessInstanceMigrationValue = Infer<typeof processInstanceMigration>;
export type MigrationReport = Pick<
  ProcessInstanceMigrationValue,
  'keptProperties' | 'tokenConflicts' | 'fingerprint' | 'immediateEvents'
>;

export const processInstanceMigrationIntents = {
  MIGRATE: banningCommand(0),
  MIGRATED: event(1),
  /** Grevy's own command: a dry run of the migration for the process instance with the command's key (ADR 135). */
  CHECK: command(100, STORED_ONLY_SINCE_8_9),
  CHECKED: event(101, STORED_ONLY_SINCE_8_9),
  /**
   * Grevy's own event: updates the IDs of other elements that an element instance refers to. The record has that element
   * instance's key.
   */
  REFERENCES_MIGRATED: event(102, STORED_ONLY_SINCE_8_9),
  /** Grevy's own event: the instance's lock on the correlation key of its start message moves to the target process (ADR 135). */
  START_LOCK_MIGRATED: event(103, STORED_ONLY_SINCE_HARDENING),
  /** Grevy's own event: a listener whose job was canceled no longer counts as started, because its job is created again. */
  EXECUTION_LISTENER_RESET: event(104, STORED_ONLY_SINCE_1_1),
  TASK_LISTENER_RESET: event(105, STORED_ONLY_SINCE_1_1),
  /** Grevy's own event: the process instance has moved to a process with another ID (ADR 135). */
  PROCESS_LEFT: event(106, STORED_ONLY_SINCE_1_5),
  /**
   * Grevy's own event: records the model properties for which a migrated element instance keeps an earlier definition's value, so
   * that a later migration can still replace them.
   */
  DECLARATIONS_KEPT: event(107, STORED_ONLY_SINCE_1_5),
  /** Grevy's own event: the element instance loses the local variables of input mappings that the new definition lacks. */
  INPUTS_DROPPED: event(108, STORED_ONLY_SINCE_1_5),
} as const;
