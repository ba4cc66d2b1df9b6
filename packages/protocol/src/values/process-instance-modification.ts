/** PROCESS_INSTANCE_MODIFICATION (spec 03 §8.12): a client changes which elements are active. */
import { DEFAULT_TENANT_JSON } from '../enums.js';
import { EMPTY_DOCUMENT } from '../json-text.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { banningCommand, command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { SINCE_8_9, STORED_ONLY_SINCE_2_0, STORED_ONLY_SINCE_2_1 } from '../schema/since.js';
import { tokenConflict } from './process-instance-migration.js';

/** An element instance to terminate, or all active instances of an element (spec 30 §9). */
export const terminateInstruction = object((field) => ({
  /** The element instance to terminate, or `NO_KEY` if `elementId` is given instead. */
  elementInstanceKey: field.key(),
  elementId: field.identifier('', SINCE_8_9),
}));
export type TerminateInstruction = Infer<typeof terminateInstruction>;

/** Variables for the activated element, or for one of its scopes. */
export const variableInstruction = object((field) => ({
  variables: field.document(EMPTY_DOCUMENT),
  /** The element whose scope gets the variables; empty for the process instance. */
  elementId: field.identifier(''),
}));

/** An element to activate. */
export const activateInstruction = object((field) => ({
  elementId: field.identifier(),
  /** Requested ancestor scope, if one was chosen. */
  ancestorScopeKey: field.key(NO_KEY),
  variableInstructions: field.listOf(variableInstruction),
  /** The keys of all flow scopes of the activated element. It is only set in MODIFIED. */
  ancestorScopeKeys: field.keys(),
}));
export type ActivateInstruction = Infer<typeof activateInstruction>;

/**
 * Terminates each source instance and activates the target in its place (spec 30 §9). The source is either an element ID or an
 * element instance key. At most one of the last three fields is set, and it selects the target's scope.
 */
export const moveInstruction = object((field) => ({
  sourceElementId: field.identifier(''),
  sourceElementInstanceKey: field.key(NO_KEY),
  targetElementId: field.identifier(),
  variableInstructions: field.listOf(variableInstruction),
  ancestorScopeKey: field.key(NO_KEY),
  inferAncestorScopeFromSourceHierarchy: field.boolean(false),
  useSourceParentKeyAsAncestorScopeKey: field.boolean(false),
}));
export type MoveInstruction = Infer<typeof moveInstruction>;

export const processInstanceModification = object(
  (field) => ({
    processInstanceKey: field.key(),
    terminateInstructions: field.listOf(terminateInstruction),
    activateInstructions: field.listOf(activateInstruction),
    /** Deprecated: union of the ancestor scopes of all activate instructions. */
    ancestorScopeKeys: field.keys(),
    /**
     * The requested moves. MODIFIED repeats them, and also lists their expansion among its terminate and activate instructions.
     */
    moveInstructions: field.listOf(moveInstruction, SINCE_8_9),
    /** If this key is set, the command is rejected rather than move an element instance with a higher key, which is newer. */
    maxSourceKey: field.key(NO_KEY, STORED_ONLY_SINCE_2_0),
    /** Grevy's own option: a conflict of tokens rejects the command, unless `acceptedConflictIds` names it (spec 30 §9.2). */
    rejectsConflicts: field.boolean(false, STORED_ONLY_SINCE_2_1),
    acceptedConflictIds: field.identifiers(STORED_ONLY_SINCE_2_1),
    /** The conflicts that the command would cause, and the number of tokens that it would move. Both are only set in CHECKED. */
    tokenConflicts: field.listOf(tokenConflict, STORED_ONLY_SINCE_2_1),
    movedTokens: field.int(0, STORED_ONLY_SINCE_2_1),
  }),
  { tenantId: DEFAULT_TENANT_JSON },
);

export const processInstanceModificationIntents = {
  MODIFY: banningCommand(0),
  MODIFIED: event(1),
  /** Grevy's own command: a dry run of the modification. CHECKED has its findings, and none of its instructions. */
  CHECK: command(100, STORED_ONLY_SINCE_2_1),
  CHECKED: event(101, STORED_ONLY_SINCE_2_1),
} as const;
