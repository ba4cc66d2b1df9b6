/** Warns about retention periods that would delete nothing, because their unit is missing or easily misread. */
import type { Configuration } from '../configuration.js';
import { isTreeSetting, SETTING_ENTRIES, SETTINGS } from '../settings/settings.js';
import { originText } from '../sources/given-setting.js';
import { adviceOnPeriod } from '../values/duration.js';

export interface DoubtfulPeriod {
  readonly path: string;
  readonly message: string;
}

export function doubtfulPeriods(configuration: Configuration): readonly DoubtfulPeriod[] {
  const ofProcess = 'grevy.readModel.retentionOfProcess';
  const periods = [
    ...SETTING_ENTRIES.flatMap(([path, setting]) => {
      const given = configuration.given(setting);
      return given !== undefined && !isTreeSetting(setting) && setting.deletes ? [{ path, ...given }] : [];
    }),
    ...configuration
      .writtenLeaves(SETTINGS[ofProcess])
      .map((given) => ({ path: `${ofProcess}.${given.name}`, ...given })),
  ];
  return periods.flatMap(({ path, raw, origin }) => {
    const advice = adviceOnPeriod(String(raw).trim());
    if (advice === undefined) return [];
    return [{ path, message: `${path} (${originText(origin)}) deletes nothing for now: ${advice}` }];
  });
}
