/** PROCESS_INSTANCE_REPAIR (ADR 271): a migration or modification that is too large for one batch, and is applied in parts. */
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { processInstanceMigration } from './process-instance-migration.js';
import { processInstanceModification } from './process-instance-modification.js';

export const processInstanceRepair = object((field) => ({
  /** The instance that is repaired. The remaining fields are only set in UPDATED. */
  processInstanceKey: field.key(),
  request: field.variant({
    PROCESS_INSTANCE_MIGRATION: processInstanceMigration,
    PROCESS_INSTANCE_MODIFICATION: processInstanceModification,
  }),
  /** The process definition of the instance before the repair. */
  sourceDefinitionKey: field.key(NO_KEY),
  /** Whether a client had suspended the instance before the repair. If so, it is not resumed when the repair ends. */
  wasSuspended: field.boolean(false),
  partSize: field.int(0),
  /**
   * The keys from the outermost flow scope down to the element instance that was migrated last. `migratedVariables` counts that
   * instance's migrated variables.
   */
  migratedPath: field.keys(),
  migratedVariables: field.int(0),
  /**
   * The scopes that must stay active while a large modification is applied in several parts. These scopes look empty, because an
   * earlier part has activated only an element that does not count as a token, such as an event sub-process.
   */
  keptScopeKeys: field.keys(),
  /** Whether one part of a large migration has failed. The migration then waits until a client requests it again. */
  hasFailed: field.boolean(false),
}));
export type ProcessInstanceRepairValue = Infer<typeof processInstanceRepair>;

export const processInstanceRepairIntents = {
  /** The repair has started or made progress. */
  UPDATED: event(0),
  CONTINUE: command(1),
  ENDED: event(2),
  /** Counts one more token in the scope whose key the event has. The token stands for an element that will be activated later. */
  TOKEN_COUNTED: event(3),
} as const;
