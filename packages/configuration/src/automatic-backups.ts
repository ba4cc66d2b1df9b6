/** Says which backups an installation takes by itself. */
import type { Configuration } from './configuration.js';
import { SETTINGS } from './settings/settings.js';

export function isNoSchedule(text: string): boolean {
  return ['', 'none'].includes(text.trim().toLowerCase());
}

export function automaticBackupsOf(configuration: Configuration): {
  isScheduled: boolean;
  isContinuous: boolean;
} {
  const isScheduled = !isNoSchedule(configuration.value(SETTINGS['zeebe.broker.data.backup.schedule']));
  const isContinuous = configuration.value(SETTINGS['zeebe.broker.data.backup.continuous']) ?? isScheduled;
  return { isScheduled, isContinuous };
}
