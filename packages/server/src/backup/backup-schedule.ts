/** When backups are due and when they expire (ADR 168). Everything follows from the backups in the store. */
import { firstOccurrence, timerOf } from '@grevy/bpmn';
import { backoffMs } from '@grevy/protocol/backoff';
import { BACKUP_RETRY_MS, MAX_BACKUP_RETRY_MS } from '../limits.js';
import { hasCompleteHistory, hasHistory, type StoredBackup } from './stored-backups.js';

/** `cron` has six fields, as in timer events, and counts in `zone`. */
export type Schedule = { readonly intervalMs: number } | { readonly cron: string; readonly zone: string };

export interface BackupRetention {
  /** Backups that are older are deleted. */
  readonly windowMs: number;
  /** When that is checked. */
  readonly cleanupSchedule: Schedule;
  /** Whether it also applies to backups that an operator has taken. */
  readonly includesManual: boolean;
}

/** @throws RangeError for a cron expression that is malformed or never applies */
export function nextTime(schedule: Schedule, afterMs: number): number {
  if ('intervalMs' in schedule) return afterMs + schedule.intervalMs;
  const { cron, zone } = schedule;
  const timer = timerOf('cycle', cron, cron, zone);
  if (!timer.ok) throw new RangeError(timer.message);
  const { dueDateMs } = firstOccurrence(timer.value, afterMs, zone);
  if (timer.value.kind !== 'cron' || dueDateMs <= afterMs)
    throw new RangeError('It names no time in the future.');
  return dueDateMs;
}

/** An interval begins at once. */
export function firstTime(schedule: Schedule, nowMs: number): number {
  return 'intervalMs' in schedule ? nowMs : nextTime(schedule, nowMs);
}

/**
 * When the next scheduled backup should be taken. That stays in the past until one succeeds, so times that were missed are
 * made up for once.
 * @param backups the newest first
 * @param sinceMs since when this broker has the schedule
 */
export function dueTime(schedule: Schedule, backups: readonly StoredBackup[], sinceMs: number): number {
  const scheduled = backups.filter(({ isScheduled }) => isScheduled);
  const last = scheduled.find(({ state }) => state === 'COMPLETED');
  if (last !== undefined) return nextTime(schedule, last.startedMs);
  return scheduled.at(-1)?.startedMs ?? firstTime(schedule, sinceMs);
}

/** After failures in a row, the pause doubles. It never skips a time of the schedule. */
export function retryTime(schedule: Schedule, lastFailureMs: number, failures: number): number {
  const pauseMs = backoffMs(failures - 1, BACKUP_RETRY_MS, MAX_BACKUP_RETRY_MS);
  return Math.min(lastFailureMs + pauseMs, nextTime(schedule, lastFailureMs));
}

/**
 * The newest complete backup never expires. Neither does the newest complete scheduled one, which the schedule counts from,
 * nor the one from which missing history can be restored.
 * @param backups the newest first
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
      // It may be the newest complete one, in a store that has failed for a moment.
      backup.manifests.every(({ isUnreadable }) => isUnreadable !== true),
  );
}

/**
 * While the newest backups lack history, the last one that has all of it. Manifests of older releases do not say what they lack,
 * so each of those may be the last one.
 * @param complete the newest first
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
