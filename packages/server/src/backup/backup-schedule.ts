/** When backups are due (ADR 76). */
import { firstOccurrence, timerOf } from '@grevy/bpmn';
import { backoffMs } from '@grevy/protocol/backoff';
import { BACKUP_RETRY_MS, MAX_BACKUP_RETRY_MS } from '../limits.js';
import type { StoredBackup } from './stored-backups.js';

/**
 * A fixed interval, or a cron expression. `cron` has six fields, as in timer events, and is evaluated in the time zone `zone`.
 */
export type Schedule = { readonly intervalMs: number } | { readonly cron: string; readonly zone: string };

/**
 * Returns the schedule's first time after `afterMs`.
 * @throws RangeError for a cron expression that is malformed or never applies
 */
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

/** Returns the first due time of a schedule. An interval is due at once. */
export function firstTime(schedule: Schedule, nowMs: number): number {
  return 'intervalMs' in schedule ? nowMs : nextTime(schedule, nowMs);
}

/**
 * Returns when the next scheduled backup is due. The time stays in the past until a backup succeeds, so one backup makes up for
 * all missed times.
 * @param backups sorted with the newest first
 * @param sinceMs the time since which this broker has had the schedule
 */
export function dueTime(schedule: Schedule, backups: readonly StoredBackup[], sinceMs: number): number {
  const scheduled = backups.filter(({ isScheduled }) => isScheduled);
  const last = scheduled.find(({ state }) => state === 'COMPLETED');
  if (last !== undefined) return nextTime(schedule, last.startedMs);
  return Math.min(scheduled.at(-1)?.startedMs ?? Infinity, firstTime(schedule, sinceMs));
}

/**
 * Returns when a failed backup is retried. The backoff doubles with each consecutive failure, but never passes the next scheduled
 * time.
 */
export function retryTime(
  schedule: Schedule,
  lastFailureMs: number,
  failures: number,
  firstPauseMs = BACKUP_RETRY_MS,
): number {
  const pauseMs = backoffMs(failures - 1, firstPauseMs, MAX_BACKUP_RETRY_MS);
  return Math.min(lastFailureMs + pauseMs, nextTime(schedule, lastFailureMs));
}
