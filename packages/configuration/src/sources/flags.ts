/** Converts the flags of `grevy start` to settings. The table of settings names each setting's flag. */
import { isTreeSetting, SETTING_ENTRIES } from '../settings/settings.js';
import type { GivenSetting } from './given-setting.js';

/** The command-line flags, such as `{'--port': '0'}`. A flag without a value has the value `true`. */
export type Flags = Readonly<Record<string, string | undefined>>;

/** Returns the settings that the flags give. Flags that belong to no setting are ignored. */
export function settingsOfFlags(flags: Flags): readonly GivenSetting[] {
  return SETTING_ENTRIES.flatMap(([path, setting]): readonly GivenSetting[] => {
    const flag = isTreeSetting(setting) ? undefined : setting.alias;
    const raw = flag === undefined ? undefined : flags[flag];
    if (flag === undefined || raw === undefined) return [];
    return [{ path: path.split('.'), raw, origin: { kind: 'flag', flag } }];
  });
}
