/**
 * Builds command handlers that check the sender's permissions (spec 32 §4 and §6, ADR 149). Invariants:
 * 1. One lookup finds the entity that the command acts on. Both the permission check and `process` use that result.
 * 2. If the lookup finds nothing, the command is rejected. "Not found" never means "no permission is needed".
 * 3. A command that carries permissions is refused unless its handler was built here (`kernel/engine.ts`).
 * 4. A sender with only the role `requester` or `clerk` may use only what the task list's allowlist permits (ADR 205).
 */
import {
  type GrantedPermissions,
  insufficientPermissionsReason,
  isPermitted,
  type Permission,
  type PermissionOn,
  type RecordOf,
  unlimitedPermissions,
  type ValueType,
} from '@grevy/protocol';
import type { CommandHandler } from '../commands/handler.js';
import type { Processing } from '../kernel/processing.js';
import { Rejection } from '../kernel/rejection.js';
import { rejectIfBanned } from './banned-instances.js';
import { rejectIfSuspended } from './suspended-instances.js';
import { unlistedRejection } from './task-list-commands.js';

export interface NeededPermission {
  readonly permission: Permission;
  readonly resourceId: string;
}

/** A command without its `key`. The key is removed so that a handler cannot look up the command's target entity a second time. */
export type CheckedCommand<V extends ValueType> = Omit<RecordOf<V>, 'key'>;

interface Guard<V extends ValueType, Subject> extends Pick<CommandHandler<V>, 'onError' | 'onTooLarge'> {
  /** Returns what the command acts on. An entity of a tenant that the sender lacks is not found. */
  find(processing: Processing, command: RecordOf<V>): Subject | Rejection;
  /** Returns the permissions that the sender needs; all of them are required. */
  needs(
    subject: Subject,
    command: CheckedCommand<V>,
    granted: GrantedPermissions,
  ): readonly NeededPermission[];
  /**
   * An extra check for a sender who has only the task list role `requester` or `clerk`. It tests whether the command's field
   * values are allowed for the entity that the command acts on.
   */
  checkForTaskList?(
    processing: Processing,
    subject: Subject,
    command: CheckedCommand<V>,
    granted: GrantedPermissions,
  ): Rejection | undefined;
  process(processing: Processing, subject: Subject, command: CheckedCommand<V>): void;
}

export function guarded<V extends ValueType, Subject>(guard: Guard<V, Subject>): CommandHandler<V> {
  const check = (processing: Processing, command: RecordOf<V>): Subject | Rejection => {
    const subject = guard.find(processing, command);
    const granted = command.sender?.permissions;
    if (granted === undefined || subject instanceof Rejection) return subject;
    const missingIn = (held: GrantedPermissions): NeededPermission | undefined =>
      guard
        .needs(subject, command, held)
        .find(({ permission, resourceId }) => !isPermitted(held, permission, resourceId));
    const missing = missingIn(granted);
    if (missing !== undefined) return forbidden(missing);
    if (granted.taskList === undefined) return subject;
    const unlimited = unlimitedPermissions(granted);
    // The task list's allowlist is skipped if the sender's permissions from other roles suffice for the command. The sender must
    // have at least one such permission. Otherwise every task list user would skip the allowlist for commands that need no
    // permission at all, such as a signal without a receiver.
    if (Object.keys(unlimited.grants).length > 0 && missingIn(unlimited) === undefined) return subject;
    return (
      unlistedRejection(processing.command) ??
      guard.checkForTaskList?.(processing, subject, command, granted) ??
      subject
    );
  };
  return {
    ...guard,
    comparesPermissions: true,
    process(processing, command) {
      const subject = check(processing, command);
      if (subject instanceof Rejection) processing.rejectWith(subject);
      else if (!rejectIfBanned(processing) && !rejectIfSuspended(processing))
        guard.process(processing, subject, command);
    },
  };
}

export function forbidden({ permission, resourceId }: NeededPermission): Rejection {
  return new Rejection('FORBIDDEN', insufficientPermissionsReason(permission, resourceId));
}

export function onProcess(
  permission: PermissionOn<'PROCESS_DEFINITION'>,
  { bpmnProcessId }: { readonly bpmnProcessId: string },
): NeededPermission {
  return { permission: `PROCESS_DEFINITION.${permission}`, resourceId: bpmnProcessId };
}

/** Returns the permission that most commands need: to update instances of the process to which their subject belongs. */
export function toUpdateInstance(subject: {
  readonly value: { readonly bpmnProcessId: string };
}): readonly NeededPermission[] {
  return [onProcess('UPDATE_PROCESS_INSTANCE', subject.value)];
}
