/** The rules of an installation as plain data, and how two values of one rule compare (ADR 340). */
import { isDeepStrictEqual } from 'node:util';
import { type AnySetting, isTreeSetting, SETTING_ENTRIES, SETTINGS } from '../settings/settings.js';
import type { RawValue } from '../values/raw-value.js';
import { AUTHENTICATION, type Rule } from '../values/scope.js';
import { relaxed } from '../values/setting-tree.js';

/** The value as a source has given it. That of a tree setting has its leaves by their dotted names. */
export type RuleValue = RawValue | Leaves;
export type Leaves = Readonly<Record<string, RawValue>>;

/** The rules by the paths of their settings. A rule that is missing has its default. */
export type Rules = Readonly<Record<string, RuleValue>>;

/** Zeebe's name for the kind of authentication. Both settings state one rule, which is stored under Camunda's name. */
export const MODE = 'zeebe.broker.gateway.security.authentication.mode';
export const RETENTION = 'grevy.readModel.retention';
/** Each entry of this setting is a rule of its own, so that leaving one out deletes no history. */
export const OF_PROCESS = 'grevy.readModel.retentionOfProcess';
/** What is stored in place of a secret. */
export const EXISTS = 'set';

export interface RuleEntry {
  readonly name: string;
  readonly setting: AnySetting;
  readonly rule: Rule;
}

/** The settings of the installation that are stored under their own path. */
export const RULE_ENTRIES: readonly RuleEntry[] = SETTING_ENTRIES.flatMap(([name, setting]) =>
  setting.scope === 'node' || name === MODE || name === OF_PROCESS
    ? []
    : { name, setting, rule: setting.scope },
);

/** Returns undefined for a name that this version does not know as a rule. */
export function ruleEntryOf(name: string): RuleEntry | undefined {
  const entry = RULE_ENTRIES.find((each) => each.name === (isOfProcess(name) ? RETENTION : name));
  return entry && { ...entry, name };
}

export function isOfProcess(name: string): boolean {
  return name.startsWith(`${OF_PROCESS}.`);
}

export function isLeaves(value: RuleValue): value is Leaves {
  return typeof value === 'object' && !Array.isArray(value);
}

/** Whether a protection such as the authentication or the masks is switched on. */
export function isSwitchedOn(name: string, value: RuleValue | null | undefined): boolean {
  return value !== undefined && value !== null && !(name === AUTHENTICATION && value === 'none');
}

/** Whether two values have the same effect, however they are spelled. Undefined stands for the default. */
export function isSame(entry: RuleEntry, one: RuleValue | undefined, other: RuleValue | undefined): boolean {
  if (isOfProcess(entry.name) && (one === undefined) !== (other === undefined)) return false;
  const [first, second] = [meaningOf(entry, one), meaningOf(entry, other)];
  if (!Array.isArray(first) || !Array.isArray(second)) return isDeepStrictEqual(first, second);
  return isDeepStrictEqual(new Set(first), new Set(second));
}

/** Returns the names of the rules that are stored in only one of the two, or with different effects. */
export function differingRules(one: Rules, other: Rules): readonly string[] {
  return Object.keys({ ...one, ...other }).filter((name) => {
    const entry = ruleEntryOf(name);
    return name in one !== name in other || (entry !== undefined && !isSame(entry, one[name], other[name]));
  });
}

/** Returns a value that protects as much as both. It is `current` unless `stated` adds protection. */
export function stricterOf(
  entry: RuleEntry,
  current: RuleValue | undefined,
  stated: RuleValue | undefined,
): RuleValue | undefined {
  const [now, wanted] = [meaningOf(entry, current), meaningOf(entry, stated)];
  const choose = (isStricter: boolean) => (isStricter ? stated : current);
  const [items, wantedItems] = [new Set([now].flat().map(String)), new Set([wanted].flat().map(String))];
  switch (entry.rule.stricter) {
    case 'on':
      return choose(wanted === true && now === false);
    case 'off':
      return choose(wanted === false && now === true);
    case 'higher':
      return choose(Number(wanted ?? 0) > Number(now ?? 0));
    case 'lower':
      return choose(Number(wanted) < Number(now));
    case 'longer':
      return choose(Number(wanted ?? Infinity) > Number(now ?? Infinity));
    case 'more':
      return wantedItems.isSubsetOf(items) ? current : [...items.union(wantedItems)];
    case 'fewer':
      return items.isSubsetOf(wantedItems) ? current : [...items.intersection(wantedItems)];
    case 'narrower':
      return choose(
        wantedItems.size > 0 &&
          (items.size === 0 || (!items.isSubsetOf(wantedItems) && wantedItems.isSubsetOf(items))),
      );
    case 'set':
      return choose(!isSwitchedOn(entry.name, current) && isSwitchedOn(entry.name, stated));
    case 'neither':
      return current;
  }
}

/** Whether a rule protects less, or keeps data for a shorter time, than it did before. */
export function isLoosened(name: string, before: Rules, after: Rules): boolean {
  const entry = ruleEntryOf(name);
  // A process without an entry of its own has the general retention.
  const valueIn = (rules: Rules) => rules[name] ?? (isOfProcess(name) ? rules[RETENTION] : undefined);
  return entry !== undefined && stricterOf(entry, valueIn(after), valueIn(before)) !== valueIn(after);
}

function meaningOf({ name, setting, rule }: RuleEntry, value: RuleValue | undefined): unknown {
  if (name === AUTHENTICATION) return value ?? 'none';
  if (rule.ofNode === 'secret') return value;
  if (value === undefined) return isTreeSetting(setting) ? {} : setting.defaultValue;
  if (isLeaves(value) || isTreeSetting(setting)) {
    // A file has `maxActive` where the environment has `max.active`.
    const leaves = Object.entries(value).map(([leaf, raw]) => [
      relaxed(leaf).replaceAll('.', ''),
      String(raw),
    ]);
    return Object.fromEntries(leaves);
  }
  // The retention of a process may be an entry that was overridden and never validated. It then deletes nothing.
  if (isOfProcess(name)) return periodOrNone(value);
  return setting.parse(value);
}

function periodOrNone(raw: RawValue): number | undefined {
  try {
    return SETTINGS[RETENTION].parse(raw);
  } catch {
    return undefined;
  }
}
