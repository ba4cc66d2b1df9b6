/**
 * Builds one nested settings object for each part of the server. A setting's `field` says where its value goes. Settings that
 * need more than copying are handled by `@grevy/server`.
 */
import type { Configuration } from './configuration.js';
import { isTreeSetting, SETTING_ENTRIES, type SETTINGS } from './settings/settings.js';
import type { Setting } from './values/setting.js';

type Table = typeof SETTINGS;

type FieldOf<S> = S extends { readonly field: infer Field } ? Exclude<Field, undefined> : never;
type ValueOf<S> = S extends Setting<infer Value> ? Value : never;

/** The type of each setting, keyed by the path in its `field`. For example, `gateway.longPolling.timeoutMs` maps to `number`. */
type Fields = { readonly [Path in keyof Table as FieldOf<Table[Path]>]: ValueOf<Table[Path]> };

type Heads<Path> = Path extends `${infer Head}.${string}` ? Head : Path;

type Nested<Flat> = {
  readonly [Head in Heads<keyof Flat> & string]: Head extends keyof Flat
    ? Flat[Head]
    : Nested<{
        readonly [Path in keyof Flat as Path extends `${Head}.${infer Rest}` ? Rest : never]: Flat[Path];
      }>;
};

export type Sections = Nested<Fields>;

interface Section {
  [name: string]: unknown;
}

export function sectionsOf(configuration: Configuration): Sections {
  const sections: Section = {};
  for (const [, setting] of SETTING_ENTRIES) {
    if (isTreeSetting(setting) || setting.field === undefined) continue;
    const names = setting.field.split('.');
    const last = names.pop() ?? '';
    const section = names.reduce((parent, name) => (parent[name] ??= {}) as Section, sections);
    section[last] = configuration.value(setting);
  }
  // The cast is safe, because `Sections` is derived from the same table by the same rule.
  return sections as Sections;
}
