/**
 * Rejects the creation of a process instance that conflicts with another instance. If the creation is a restart, its sender can
 * ask for the conflict to be reported as structured data (spec 30 §7.6).
 */
import { type Key, NO_KEY, type RestartInstruction, restartInstruction, VALUE_TYPES } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import type { Rejection } from '../../kernel/rejection.js';

export interface Conflict {
  readonly conflict: Exclude<RestartInstruction['conflict'], 'NONE'>;
  readonly otherKey: Key;
  readonly rejection: Rejection;
}

export function rejectConflict(
  processing: Processing,
  { reportsConflict }: RestartInstruction,
  { conflict, otherKey, rejection }: Conflict,
): void {
  if (!reportsConflict) return processing.rejectWith(rejection);
  processing.reject(rejection.type, rejection.reason);
  const report = VALUE_TYPES.PROCESS_INSTANCE_CREATION.value.create({
    processInstanceKey: otherKey,
    restart: restartInstruction.create({ conflict }),
  });
  processing.respond('PROCESS_INSTANCE_CREATION', 'CREATED', NO_KEY, report);
}
