/** Classifies commands for the scheduler, which decides in which order waiting commands are processed (ADR 266). */
import type { AnyRecord } from '@grevy/protocol';

/**
 * Whether this is a follow-up command that moves tokens within one process instance. Replaying a log must classify commands as
 * the broker that wrote it did, so changing these value types requires a new feature level.
 */
export function isElementCommand({ valueType, sourceRecordPosition }: AnyRecord): boolean {
  return (
    sourceRecordPosition >= 0 &&
    (valueType === 'PROCESS_INSTANCE' ||
      valueType === 'PROCESS_INSTANCE_BATCH' ||
      valueType === 'CONDITIONAL_SUBSCRIPTION' ||
      valueType === 'COMPENSATION_SUBSCRIPTION')
  );
}

/** Whether the command cancels or suspends a process instance. */
export function isRemedy({ valueType, intent }: Pick<AnyRecord, 'valueType' | 'intent'>): boolean {
  return (
    (valueType === 'PROCESS_INSTANCE' && intent === 'CANCEL') ||
    (valueType === 'PROCESS_INSTANCE_SUSPENSION' && intent === 'SUSPEND')
  );
}
