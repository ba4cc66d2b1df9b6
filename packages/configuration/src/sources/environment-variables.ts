/**
 * Reads settings from environment variables by Spring's relaxed binding: dots become `_`, dashes are dropped, and letters are
 * upper case (spec 15 §8). `zeebe.broker.data.snapshotPeriod` is `ZEEBE_BROKER_DATA_SNAPSHOTPERIOD`.
 */
import { GATEWAY_ALIAS, isTreeSetting, SETTING_ENTRIES, type AnySetting } from '../settings/settings.js';
import { UNIFIED_NAMES } from '../settings/unified-names.js';
import { relaxed } from '../values/setting-tree.js';
import type { GivenSetting } from './given-setting.js';
import { withJoinedLists } from './list-items.js';
import { isForAnotherProgram, isServiceLink } from './other-programs.js';
import { flatName, namesOf } from './spelling.js';

export type Environment = Readonly<Record<string, string | undefined>>;

/**
 * The prefixes of variables that are meant for this server. Such a variable gets at least a warning if it matches no setting,
 * unless it is known to be for another program or selects Spring's profiles or files.
 */
const OWN_PREFIXES = [
  ...['ZEEBE_BROKER', 'ZEEBE_GATEWAY', 'CAMUNDA', 'DOCUMENT'],
  ...['SERVER_SSL', 'SERVER_SERVLET', 'MANAGEMENT_SERVER', 'MANAGEMENT_ENDPOINTS', 'MANAGEMENT_SECURITY'],
  ...['SPRING_SECURITY', 'SPRING_SSL', 'SPRING_CONFIG', 'SPRING_PROFILES'],
  ...SETTING_ENTRIES.filter(([path]) => path.startsWith('grevy.')).map(([path]) =>
    variableOf(path.split('.', 2).join('.')),
  ),
];

/**
 * Matches the prefixes of environment variables that clients and tools use too. An unknown variable with such a prefix is treated
 * as a server setting only if it concerns security, the cluster or data.
 */
const SHARED_PREFIX = /^(ZEEBE|GREVY)_/;

/**
 * Matches a variable that is named like the setting itself, with dots. Containers can have such variables, though shells cannot.
 */
const WRITTEN_OUT = /^(zeebe|grevy|camunda|spring|server|management)\./i;

/** Matches the exporter settings whose names contain an underscore, after the exporter's id. */
const EXPORTER_MEMBER = /(?<=^[^_]+_)(class_name|jar_path|record_format)$/;

interface Named {
  readonly path: readonly string[];
  readonly setting: AnySetting;
}

/** Maps each environment variable to its setting. Gateway settings have two variables, and some settings also have an alias. */
const BY_PROPER_VARIABLE = byVariable(variableOf);
/**
 * Maps the variables with an underscore before each word, which Spring accepts too, such as `ZEEBE_BROKER_DATA_SNAPSHOT_PERIOD`.
 */
const BY_SPACED_VARIABLE = byVariable(spacedVariableOf);
const BY_VARIABLE: ReadonlyMap<string, Named> = new Map([...BY_SPACED_VARIABLE, ...BY_PROPER_VARIABLE]);

/**
 * Maps names without separators to settings. Below `camunda.`, the documentation mixes spellings within one name, as in
 * `…_MULTITENANCY_CHECKS_ENABLED` and `…_UNPROTECTED-API`.
 */
const BY_FLAT_NAME: ReadonlyMap<string, Named> = new Map(
  [...SETTING_ENTRIES, ...UNIFIED_NAMES.map(({ name, setting }) => [name, setting] as const)]
    .filter(([path]) => /^(camunda|management\.server)\./.test(path))
    .map(([path, setting]) => [flatName(path), { path: path.split('.'), setting }]),
);

function namedBy(variable: string): Named | undefined {
  return BY_VARIABLE.get(variable) ?? BY_FLAT_NAME.get(flatName(variable));
}

function byVariable(nameOf: (path: string) => string): ReadonlyMap<string, Named> {
  return new Map(
    SETTING_ENTRIES.flatMap(([path, setting]): (readonly [string, Named])[] => {
      const named = { path: path.split('.'), setting };
      const { prefix, means } = GATEWAY_ALIAS;
      const variables = [nameOf(path)];
      if (path.startsWith(means)) variables.push(nameOf(prefix + path.slice(means.length)));
      // Register the setting's alias as a variable name too. Some aliases are command-line flags, which does no harm because no
      // environment variable has such a name.
      if (!isTreeSetting(setting) && setting.alias !== undefined) variables.push(setting.alias);
      return variables.map((variable) => [variable, named]);
    }),
  );
}

/** Name of the environment variable of a setting. */
export function variableOf(path: string): string {
  return path.split('.').map(relaxed).join('_').toUpperCase();
}

function spacedVariableOf(path: string): string {
  return path.replaceAll(/[A-Z]/g, '_$&').replaceAll(/[.-]/g, '_').toUpperCase();
}

/**
 * Cleans up a variable's value. Some readers of env files leave the quotes around a value, and files from Windows may leave a
 * trailing carriage return.
 */
function valueIn(text: string): string {
  const line = text.replace(/\r$/, '');
  return /^(["'])(.*)\1$/s.exec(line)?.[2] ?? line;
}

/** Returns the settings in the environment. Empty variables count as unset, and variables of other programs are ignored. */
export function settingsOfEnvironment(environment: Environment): readonly GivenSetting[] {
  const given: GivenSetting[] = [];
  for (const [variable, text = ''] of Object.entries(environment).sort(byAliasThenName)) {
    const value = valueIn(text);
    if (value === '') continue;
    if (isServiceLink(variable, value)) continue;
    const origin = { kind: 'environment', variable } as const;
    const path = listItemOf(variable) ?? pathOf(variable);
    if (path !== undefined) given.push({ path, raw: value, origin });
    else if (mayBeSetting(variable))
      given.push({ path: variable.toLowerCase().split(/[_.]/), raw: value, origin });
  }
  return withJoinedLists(given);
}

export function settingsOfEmptyVariables(environment: Environment): readonly GivenSetting[] {
  return Object.entries(environment).flatMap(([variable, text]) => {
    const path = text !== undefined && valueIn(text) === '' ? pathOf(variable) : undefined;
    return path === undefined ? [] : [{ path, raw: '', origin: { kind: 'environment', variable } }];
  });
}

/** Whether a variable is meant for this server. Case is ignored, as in Spring. */
export function isOwnVariable(variable: string): boolean {
  const name = variable.toUpperCase();
  return WRITTEN_OUT.test(name) || OWN_PREFIXES.some((prefix) => name.startsWith(`${prefix}_`));
}

function mayBeSetting(variable: string): boolean {
  const name = variable.toUpperCase();
  return (isOwnVariable(name) || SHARED_PREFIX.test(name)) && !isForAnotherProgram(name);
}

function pathOf(variable: string): readonly string[] | undefined {
  if (WRITTEN_OUT.test(variable)) return namesOf(variable);
  const exact = namedBy(variable);
  if (exact !== undefined && !isTreeSetting(exact.setting)) return exact.path;
  for (let end = variable.lastIndexOf('_'); end > 0; end = variable.lastIndexOf('_', end - 1)) {
    const tree = namedBy(variable.slice(0, end));
    if (tree === undefined || !isTreeSetting(tree.setting)) continue;
    const names = variable
      .slice(end + 1)
      .toLowerCase()
      .replace(EXPORTER_MEMBER, (member) => member.replace('_', ''))
      .split('_')
      .filter((name) => name !== '');
    const last = names.splice(tree.setting.depth - 1).join('');
    return [...tree.path, ...names, ...(last === '' ? [] : [last])];
  }
  return undefined;
}

/** Recognises the variable of a list item, such as `…_CONTACTPOINTS_0` or `…_CONTACTPOINTS_0_`. */
function listItemOf(variable: string): readonly string[] | undefined {
  const [, list = '', index = ''] = /^(.+)_(\d{1,3})_?$/.exec(variable) ?? [];
  const named = namedBy(list);
  return named?.setting.type === 'list' ? [...named.path, index] : undefined;
}

/**
 * Orders environment variables by precedence, lowest first, so that the last variable for a setting wins. Variables that start
 * with `ZEEBE_GATEWAY_` come before the others. Within each group, an alias comes before the setting's regular variable name.
 */
function byAliasThenName([a]: readonly [string, unknown], [b]: readonly [string, unknown]): number {
  const rank = (name: string) =>
    (name.startsWith('ZEEBE_GATEWAY_') ? 0 : 2) + (BY_PROPER_VARIABLE.has(name) ? 1 : 0);
  return rank(a) - rank(b) || (a < b ? -1 : 1);
}
