/**
 * Settings whose names below a prefix are free: the arguments of exporters, the levels of loggers.
 *
 * Names match whatever their case and without dashes, because environment variables know neither; the name that came
 * first is kept.
 */
import type { Topic } from '../settings/topics.js';
import { APPLIED, type Effect, type Listing } from './setting.js';
import type { RawValue } from './raw-value.js';

/** Nested names with texts (or lists of them) as leaves. */
export interface SettingTree {
  readonly [name: string]: RawValue | SettingTree;
}

/** A prefix of the table. */
export interface TreeSetting {
  readonly type: 'map';
  readonly documentation: string;
  /** Undefined for a setting without effect. */
  readonly topic: Topic | undefined;
  readonly effect: Effect;
  /** How many names a leaf has at most. Further underscores in a variable belong to the last name. */
  readonly depth: number;
  /** Whether its first names are the indexes of a list. An empty list in one of its entries then counts as given. */
  readonly isList: boolean;
}

export function tree(
  entry: Listing & Pick<TreeSetting, 'documentation'> & Partial<Pick<TreeSetting, 'depth' | 'isList'>>,
): TreeSetting {
  const { documentation, topic, effect = APPLIED, depth = Infinity, isList = false } = entry;
  return { type: 'map', documentation, topic, effect, depth, isList };
}

export function isTree(value: RawValue | SettingTree | undefined): value is SettingTree {
  return typeof value === 'object' && !Array.isArray(value);
}

/** The tree with one more leaf; a leaf or branch that is there already gives way. */
export function withLeaf(target: SettingTree, path: readonly string[], leaf: RawValue): SettingTree {
  const [first, ...rest] = path;
  if (first === undefined) return target;
  const name = Object.keys(target).find((each) => relaxed(each) === relaxed(first)) ?? first;
  const below = Object.hasOwn(target, name) ? target[name] : undefined;
  const value = rest.length === 0 ? leaf : withLeaf(isTree(below) ? below : {}, rest, leaf);
  return { ...target, [name]: value };
}

/** The leaves with their names joined by dots. */
export function leavesOf(target: SettingTree, prefix = ''): readonly (readonly [string, RawValue])[] {
  return Object.entries(target).flatMap(([name, value]) =>
    isTree(value) ? leavesOf(value, `${prefix}${name}.`) : [[`${prefix}${name}`, value] as const],
  );
}

/** What two spellings of a name have in common: `snapshotPeriod`, `snapshot-period`, `SNAPSHOTPERIOD`. */
export function relaxed(name: string): string {
  return name.toLowerCase().replaceAll(/[-_]/g, '');
}
