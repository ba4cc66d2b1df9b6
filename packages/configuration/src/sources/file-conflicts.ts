/** Finds the settings to which two files give different values. The order of files decides nothing, so one value would be lost. */
import { isDeepStrictEqual } from 'node:util';
import { locate } from '../known-paths.js';
import { isTreeSetting } from '../settings/settings.js';
import { type RawValue, ValueFailure } from '../values/raw-value.js';
import { relaxed } from '../values/setting-tree.js';
import type { Setting } from '../values/setting.js';
import { type GivenSetting, originText } from './given-setting.js';
import { isCondition } from './profiles.js';

/** What one file gives for one name. A list is one value, because merging by index would mix the fields of unrelated items. */
interface Stated {
  readonly name: string;
  readonly origin: string;
  /** The leaves of the value, by their paths below the name. */
  readonly leaves: Map<string, unknown>;
}

/**
 * Returns a problem for each conflict. No problem shows a value, since it may be a secret.
 * @param files the settings of each file
 */
export function conflictsOf(files: readonly (readonly GivenSetting[])[]): readonly string[] {
  if (files.length < 2) return [];
  const values = files.map(statedBy);
  return values.flatMap((ofFile, index) =>
    values.slice(index + 1).flatMap((ofOther) =>
      [...ofFile].flatMap(([key, { name, origin, leaves }]) => {
        const other = ofOther.get(key);
        if (other === undefined || isDeepStrictEqual(leaves, other.leaves)) return [];
        return `${name} has different values in ${origin} and ${other.origin}. Keep it in one of these files.`;
      }),
    ),
  );
}

/** Returns the values of a file by a key that all names and spellings of a setting share. */
function statedBy(settings: readonly GivenSetting[]): ReadonlyMap<string, Stated> {
  const values = new Map<string, Stated>();
  for (const { path, raw, origin } of settings.filter((setting) => !isCondition(setting))) {
    const located = locate(path);
    const { setting, below = [], isUnifiedName, path: known } = located.kind === 'setting' ? located : {};
    // An empty value under a unified name counts as not given, as in `CollectedSettings`.
    if (isUnifiedName === true && raw === '') continue;
    const names = (known?.split('.').concat(below) ?? path).map(relaxed);
    /** Returns the value whose name is `count` segments shorter than the path. */
    const above = (count: number): Stated => {
      const key = names.slice(0, names.length - count).join();
      const name = path.slice(0, path.length - count).join('.');
      return values.getOrInsertComputed(key, () => ({ name, origin: originText(origin), leaves: new Map() }));
    };
    const index = names.findIndex((name) => /^\d+$/.test(name));
    const inList = index < 0 ? [] : names.slice(index);
    above(inList.length).leaves.set(
      inList.join(),
      setting === undefined || isTreeSetting(setting) ? raw : parsed(setting, raw),
    );
    // An exporter's argument is either a value or a map. So each map is stated too, without leaves, and differs from any value.
    if (known === 'zeebe.broker.exporters')
      for (let count = inList.length + 1; count < below.length; count++) above(count);
  }
  return values;
}

/** Parses a value, so that `60s` equals `1m`. An invalid value is compared as it was written. */
function parsed(setting: Setting<unknown>, raw: RawValue): unknown {
  try {
    return setting.parse(raw);
  } catch (error) {
    if (error instanceof ValueFailure) return raw;
    throw error;
  }
}
