/** What the settings of one node say about the rules of the installation (ADR 340). */
import { type AuthenticationMode, authenticationModeOf, credentialsOf } from '../authentication-mode.js';
import type { Configuration } from '../configuration.js';
import { isTreeSetting, SETTINGS } from '../settings/settings.js';
import { AUTHENTICATION } from '../values/scope.js';
import { relaxed } from '../values/setting-tree.js';
import {
  EXISTS,
  isOfProcess,
  isSame,
  isSwitchedOn,
  MODE,
  OF_PROCESS,
  RULE_ENTRIES,
  type RuleEntry,
  ruleEntryOf,
  type Rules,
  type RuleValue,
} from './rule-values.js';

const USE_DEFAULTS = 'grevy.rules.useDefaults';

export interface Statement {
  /** The stated rules. Null states the default. */
  readonly values: Readonly<Record<string, RuleValue | null>>;
  /** The authentication that these settings give by themselves, even if they only imply it. */
  readonly authentication: AuthenticationMode;
  /** Whether Zeebe's mode is `none`. Templates have that line, so it ends no authentication but Zeebe's own. */
  readonly hasModeNone: boolean;
  /** Whether the settings neither require credentials nor waive them. */
  readonly isSilentOnCredentials: boolean;
  /** Whether this is the broker's first start after a restore, at which its settings loosen no rule of the backup. */
  readonly followsRestore?: boolean;
}

export function statementOf(configuration: Configuration): Statement {
  const defaults = configuration.value(SETTINGS[USE_DEFAULTS]).flatMap((name) => ruleNameOf(name) ?? []);
  return {
    values: { ...Object.fromEntries(defaults.map((name) => [name, null])), ...givenRules(configuration) },
    authentication: authenticationModeOf(configuration),
    isSilentOnCredentials: credentialsOf(configuration) === 'unstated',
    hasModeNone:
      configuration.given(SETTINGS[MODE]) !== undefined && configuration.value(SETTINGS[MODE]) === 'none',
  };
}

/** Returns the value that a node states for a rule: null for the default, and undefined if it leaves the rule as it is. */
export function statedValue(statement: Statement, name: string, stored: Rules): RuleValue | null | undefined {
  const { values, authentication, hasModeNone } = statement;
  if (name !== AUTHENTICATION || name in values) return values[name];
  // Any setting below `camunda.security` implies passwords. That protects an open installation, but replaces no other method.
  if (!isSwitchedOn(name, stored[name])) return authentication === 'none' ? undefined : authentication;
  return hasModeNone && stored[name] === 'identity' ? authentication : undefined;
}

/** Returns the names of the rules for which a node states another value than the one that applies. */
export function overruled({ values }: Statement, rules: Rules): readonly string[] {
  return Object.entries(values).flatMap(([name, value]) => {
    const entry = ruleEntryOf(name);
    const isOwn = entry === undefined || (entry.rule.ofNode === 'place' && value !== null);
    return isOwn || isSame(entry, value ?? undefined, rules[name]) ? [] : name;
  });
}

/** A gateway's list, such as that of its masks, is added to the installation's, so it need not repeat the other entries. */
export function overruledOnGateway(statement: Statement, rules: Rules): readonly string[] {
  return overruled(statement, rules).filter(
    (name) => statement.values[name] === null || ruleEntryOf(name)?.rule.stricter !== 'more',
  );
}

/** Returns the names of the rules that apply although a node's settings do not mention them. */
export function unmentioned({ values, authentication }: Statement, rules: Rules): readonly string[] {
  return Object.keys(rules).filter(
    (name) => !(name in values) && !(name === AUTHENTICATION && rules[name] === authentication),
  );
}

export function problemsOfUsedDefaults(configuration: Configuration): readonly string[] {
  return configuration.value(SETTINGS[USE_DEFAULTS]).flatMap((written) => {
    const name = ruleNameOf(written);
    if (name === undefined) return `${USE_DEFAULTS} names ${written}, which is no rule of the installation.`;
    return name in givenRules(configuration)
      ? `${USE_DEFAULTS} names ${written}, which also has a value. Remove one of them.`
      : [];
  });
}

function ruleNameOf(written: string): string | undefined {
  if (isOfProcess(written)) return written;
  if (relaxed(written) === relaxed(MODE)) return AUTHENTICATION;
  return RULE_ENTRIES.find(({ name }) => relaxed(name) === relaxed(written))?.name;
}

function givenRules(configuration: Configuration): Rules {
  const rules: Record<string, RuleValue> = {};
  for (const entry of RULE_ENTRIES) {
    const value = givenValue(configuration, entry);
    if (value !== undefined) rules[entry.name] = value;
  }
  for (const { name, raw } of configuration.writtenLeaves(SETTINGS[OF_PROCESS]))
    rules[`${OF_PROCESS}.${name}`] = raw;
  return rules;
}

function givenValue(configuration: Configuration, { name, setting, rule }: RuleEntry): RuleValue | undefined {
  if (isTreeSetting(setting)) {
    const leaves = configuration.givenLeaves(setting);
    return leaves.length === 0 ? undefined : Object.fromEntries(leaves.map((leaf) => [leaf.name, leaf.raw]));
  }
  const given = configuration.given(setting);
  if (name === AUTHENTICATION) {
    const isStated = given !== undefined || configuration.value(SETTINGS[MODE]) !== 'none';
    return isStated ? authenticationModeOf(configuration) : undefined;
  }
  // An empty value states nothing, because that is what a template makes of a variable that was forgotten.
  if (given === undefined || given.origin.kind === 'derived' || /^[\s,]*$/.test(String(given.raw)))
    return undefined;
  // The variables of AWS may be set for backups alone.
  if (rule.usedBy !== undefined && !hasBucket(configuration)) return undefined;
  return rule.ofNode === 'secret' ? EXISTS : given.raw;
}

export function hasBucket(configuration: Configuration): boolean {
  return configuration.givenLeaves(SETTINGS['document.store']).some(({ name }) => /\.bucket$/i.test(name));
}
