/**
 * Settings with arbitrary names below a prefix, such as the arguments of exporters and the levels of loggers.
 *
 * Names match regardless of case and dashes, because environment variables have neither. The first spelling of a name is kept.
 */
import type { Topic } from '../settings/topics.js';
import { APPLIED, type Effect, type Listing } from './setting.js';
import type { RawValue } from './raw-value.js';
import type { Scope } from './scope.js';

/** Nested names with texts (or lists of them) as leaves. */
export interface SettingTree {
  readonly [name: string]: RawValue | SettingTree;
}

/** An entry in the table of settings that accepts arbitrary names below its prefix. */
export interface TreeSetting {
  readonly type: 'map';
  readonly documentation: string;
  /** The section of the reference page that lists the setting. It is undefined for a setting without effect. */
  readonly topic: Topic | undefined;
  readonly effect: Effect;
  readonly scope: Scope;
  /**
   * The maximum number of segments in a name below the prefix. If an environment variable has more parts than that, the extra
   * parts are joined to the last segment, without their underscores.
   */
  readonly depth: number;
  /** Whether the tree's top-level names are the indexes of a list. If so, an empty list inside an entry counts as given. */
  readonly isList: boolean;
}

export function tree(
  entry: Listing & Pick<TreeSetting, 'documentation'> & Partial<Pick<TreeSetting, 'depth' | 'isList'>>,
): TreeSetting {
  const { documentation, topic, effect = APPLIED, scope = 'node', depth = Infinity, isList = false } = entry;
  return { type: 'map', documentation, topic, effect, scope, depth, isList };
}

export function isTree(value: RawValue | SettingTree | undefined): value is SettingTree {
  return typeof value === 'object' && !Array.isArray(value);
}

/** The leaves with their names joined by dots. */
export function leavesOf(target: SettingTree, prefix = ''): readonly (readonly [string, RawValue])[] {
  return Object.entries(target).flatMap(([name, value]) =>
    isTree(value) ? leavesOf(value, `${prefix}${name}.`) : [[`${prefix}${name}`, value] as const],
  );
}

/** Normalises a name, so that `snapshotPeriod`, `snapshot-period` and `SNAPSHOTPERIOD` are equal. */
export function relaxed(name: string): string {
  return name.toLowerCase().replaceAll(/[-_]/g, '');
}
