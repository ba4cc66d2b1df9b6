/**
 * The contract of a command handler. One command yields events and follow-up commands, or exactly one rejection
 * (spec 10 §1.1).
 */
import type { AnyRecord, RecordOf, ValueType } from '@grevy/protocol';
import type { Processing } from '../kernel/processing.js';

export interface CommandHandler<V extends ValueType> {
  /** Whether the handler checks permissions, as `guarded` does. Otherwise a command that carries permissions is rejected. */
  readonly comparesPermissions?: true;
  process(processing: Processing, command: RecordOf<V>): void;
  /**
   * Handles an expected error in the batch that this command began (spec 10 §1.5.2). Returning false selects the default
   * handling: the command is rejected and, if its intent is one that bans the process instance on failure, an ERROR record is
   * written.
   */
  onError?(processing: Processing, command: RecordOf<V>, error: unknown): boolean;
  /**
   * Handles a command whose records exceed the batch size even in the compact encoding (ADR 271). Returning false selects the
   * default handling: a client's command is rejected, and a command of the engine raises an incident.
   */
  onTooLarge?(processing: Processing, command: RecordOf<V>): boolean;
}

/** A handler with its value type erased, for the kernel. The table in handlers.ts ensures that it gets only its own commands. */
export interface AnyCommandHandler {
  readonly comparesPermissions?: true;
  process(processing: Processing, command: AnyRecord): void;
  onError?(processing: Processing, command: AnyRecord, error: unknown): boolean;
  onTooLarge?(processing: Processing, command: AnyRecord): boolean;
}
