/** Handles Spring's profiles, and the YAML documents that apply only to some profiles (`spring.config.activate.on-profile`). */
import { ConfigurationError } from '../configuration-error.js';
import { itemsOf, originText, type GivenSetting } from './given-setting.js';
import { flatName, startsWithAny } from './spelling.js';

const CONDITION = flatName('spring.config.activate.on-profile');

/** The settings of one YAML document. */
export type SettingsDocument = readonly GivenSetting[];

/**
 * Returns the active Spring profiles, including the members of profile groups.
 * @param settings the settings of all sources, of which later ones win
 */
export function activeProfiles(settings: readonly GivenSetting[]): ReadonlySet<string> {
  for (const { path, origin, unfilled } of settings) {
    if (unfilled === undefined || !startsWithAny(flatName(path), ['spring.profiles'])) continue;
    throw new ConfigurationError([`${originText(origin)} ${unfilled}`]);
  }
  const named = (name: string): readonly GivenSetting[] =>
    settings.filter(({ path }) => flatName(path).replace(/\d+$/, '') === flatName(name).replace(/\d+$/, ''));
  const lastOf = (name: string): readonly string[] => {
    // The items of a list may be given as separate settings, whose names end in `_0`, `_1` and so on.
    const byName = new Map(named(name).map((setting) => [flatName(setting.path), setting]));
    return [...byName.values()].flatMap(itemsOf);
  };
  const given = [...lastOf('spring.profiles.active'), ...named('spring.profiles.include').flatMap(itemsOf)];
  const defaults = lastOf('spring.profiles.default');
  const active = new Set(given.length > 0 ? given : defaults.length > 0 ? defaults : ['default']);
  // Iterating a set also visits the items that are added meanwhile, so profile groups may contain other groups.
  for (const profile of active) {
    for (const member of lastOf(`spring.profiles.group.${profile}`)) active.add(member);
  }
  return active;
}

export function isUnconditional(document: SettingsDocument): boolean {
  return conditionOf(document) === undefined;
}

/** The settings of the documents that name no profile, or whose condition the active profiles meet. */
export function settingsOfProfiles(
  documents: readonly SettingsDocument[],
  active: ReadonlySet<string>,
): readonly GivenSetting[] {
  return documents
    .filter((document) => {
      const condition = conditionOf(document);
      return condition === undefined || itemsOf(condition).some((each) => isMet(each, active, condition));
    })
    .flat();
}

function conditionOf(document: SettingsDocument): GivenSetting | undefined {
  return document.find(isCondition);
}

export function isCondition({ path }: GivenSetting): boolean {
  return flatName(path) === CONDITION;
}

/** Evaluates a profile expression such as `production & !test` or `eu | us`. */
function isMet(expression: string, active: ReadonlySet<string>, { origin }: GivenSetting): boolean {
  if (/[()]/.test(expression)) {
    throw new ConfigurationError([
      `spring.config.activate.on-profile (${originText(origin)}): parentheses are not supported; ` +
        'write the alternatives as a list, such as "a & b, a & c".',
    ]);
  }
  const holds = (term: string): boolean =>
    term.startsWith('!') ? !active.has(term.slice(1).trim()) : active.has(term);
  return expression.split('|').some((all) => all.split('&').every((term) => holds(term.trim())));
}
