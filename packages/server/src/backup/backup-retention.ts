/** Decides which backups have expired (ADR 76). The decision depends only on the backups in the store. */
import type { Schedule } from './backup-schedule.js';
import { hasCompleteHistory, hasHistory, type StoredBackup } from './stored-backups.js';

export interface BackupRetention {
  /** The age in ms beyond which a backup is deleted. */
  readonly windowMs: number;
  /** The schedule on which expired backups are deleted. */
  readonly cleanupSchedule: Schedule;
  /** Whether the retention also applies to backups that an operator has taken. */
  readonly includesManual: boolean;
}

/**
 * Returns the expired backups. The newest completed backup never expires. Nor does the newest completed scheduled backup, from
 * which the next scheduled time is computed. Nor does the last backup from which missing history can be restored.
 * @param backups sorted with the newest first
 */
export function expiredBackups(
  backups: readonly StoredBackup[],
  { windowMs, includesManual }: BackupRetention,
  nowMs: number,
): readonly StoredBackup[] {
  const complete = backups.filter(({ state }) => state === 'COMPLETED');
  const kept = [
    complete[0],
    complete.find(({ isScheduled }) => isScheduled),
    ...lastWithCompleteHistory(complete),
  ];
  return backups.filter(
    (backup) =>
      backup.startedMs < nowMs - windowMs &&
      (backup.isScheduled || includesManual) &&
      !backup.isRunning &&
      !kept.includes(backup) &&
      // A backup with an unreadable manifest is kept, because it may be the newest complete one in a store that has failed
      // briefly.
      backup.manifests.every(({ isUnreadable }) => isUnreadable !== true),
  );
}

/**
 * Returns the older backups that must be kept if the newest backup has gaps in its history. That is the last backup known to have
 * no gaps. Any later backups whose manifests do not record gaps are returned too, because they may be complete.
 * @param complete the completed backups, the newest first
 */
function lastWithCompleteHistory(complete: readonly StoredBackup[]): readonly StoredBackup[] {
  const newest = complete.find(hasHistory);
  if (newest === undefined || hasCompleteHistory(newest)) return [];
  const candidates = complete.filter(hasCompleteHistory);
  const certain = candidates.findIndex(({ manifests }) =>
    manifests.every(({ state, missingHistory }) => state !== 'COMPLETED' || missingHistory !== undefined),
  );
  return certain === -1 ? candidates : candidates.slice(0, certain + 1);
}
