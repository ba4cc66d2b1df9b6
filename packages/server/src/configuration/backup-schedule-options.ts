/** Reads the settings that say when backups are taken and deleted. */
import {
  automaticBackupsOf,
  ConfigurationError,
  isNoSchedule,
  parseDurationMs,
  SETTINGS,
  type Configuration,
} from '@grevy/configuration';
import { messageOf } from '@grevy/protocol/message-of';
import { SYSTEM_RUNTIME, systemZone } from '@grevy/runtime';
import { nextTime, type Schedule } from '../backup/backup-schedule.js';
import type { BackupTiming } from '../backup/open-backup-store.js';

const SCHEDULE = 'zeebe.broker.data.backup.schedule';
const WINDOW = 'zeebe.broker.data.backup.retention.window';
const CLEANUP_SCHEDULE = 'zeebe.broker.data.backup.retention.cleanupSchedule';

/** The shortest accepted duration. It catches a number without a unit, which would be read as milliseconds. */
const MIN_DURATION_MS = 1_000;

/**
 * Reads the schedule and the retention of backups.
 * @throws ConfigurationError if either is invalid
 */
export function backupTiming(configuration: Configuration): BackupTiming {
  const zone = configuration.value(SETTINGS['grevy.engine.timeZone']) ?? systemZone().id;
  const schedule = scheduleOf(SCHEDULE, configuration.value(SETTINGS[SCHEDULE]), zone);
  const cleanupSchedule = scheduleOf(CLEANUP_SCHEDULE, configuration.value(SETTINGS[CLEANUP_SCHEDULE]), zone);
  const windowMs = configuration.value(SETTINGS[WINDOW]);
  const includesManual = configuration.value(SETTINGS['zeebe.broker.data.backup.retention.includeManual']);
  const { isContinuous } = automaticBackupsOf(configuration);
  const checkpointIntervalMs = configuration.value(SETTINGS['zeebe.broker.data.backup.checkpointInterval']);
  return {
    ...(schedule && { schedule }),
    ...(isContinuous && { checkpointIntervalMs }),
    ...(windowMs !== undefined &&
      cleanupSchedule && { retention: { windowMs, cleanupSchedule, includesManual } }),
  };
}

function scheduleOf(path: string, given: string, zone: string): Schedule | undefined {
  const text = given.trim();
  if (isNoSchedule(text)) return undefined;
  try {
    if (/^@|\s\S+\s/.test(text)) {
      const schedule = { cron: text, zone };
      nextTime(schedule, SYSTEM_RUNTIME.now());
      return schedule;
    }
    const intervalMs = parseDurationMs(text);
    if (intervalMs < MIN_DURATION_MS) throw new RangeError('An interval is at least one second.');
    return { intervalMs };
  } catch (error) {
    throw new ConfigurationError([
      `${path}: expected none, a duration such as PT6H, or a cron expression with six fields such as "0 30 2 * * *", but got "${text}" (${messageOf(error)})`,
    ]);
  }
}
