/** Reads all sources and checks them: defaults ← file ← environment ← flags (spec 15 §8). */
import { Configuration, type GivenTree, type GivenValue } from './configuration.js';
import { ConfigurationError } from './configuration-error.js';
import { locate } from './known-paths.js';
import { MASK, SECRET_NAME } from './report/effective-settings.js';
import { noticesOf, type IgnoredSetting } from './report/notices.js';
import { RULES } from './rules.js';
import { isTreeSetting, SETTING_ENTRIES, type AnySetting } from './settings/settings.js';
import { settingsOfEnvironment, type Environment } from './sources/environment-variables.js';
import { settingsOfFlags, type Flags } from './sources/flags.js';
import { originText, type GivenSetting, type Origin } from './sources/given-setting.js';
import { activeProfiles, isUnconditional, settingsOfProfiles } from './sources/profiles.js';
import { readSettingsFile } from './sources/settings-file.js';
import { flatName } from './sources/spelling.js';
import { settingsOfFurtherFiles, settingsOfJavaVariables } from './sources/unread-sources.js';
import { documentsOfYaml } from './sources/yaml-file.js';
import { SettingsJudge } from './unsupported/judge-settings.js';
import { ValueFailure } from './values/raw-value.js';
import { leavesOf, withLeaf } from './values/setting-tree.js';

export interface ConfigurationSources {
  /** Path of a YAML file, if there is one. */
  readonly file?: string | undefined;
  /** Where Spring would look for further files. Those are not read, but what they ask for may stop the start. */
  readonly directories?: readonly string[];
  readonly environment?: Environment;
  readonly flags?: Flags;
}

export interface ReadConfiguration {
  readonly configuration: Configuration;
  /** What the user should know: unknown settings, and settings without effect. One line each. */
  readonly notices: readonly string[];
}

/** @throws ConfigurationError with every problem, when the file cannot be read or a setting cannot work */
export function readConfiguration(sources: ConfigurationSources): ReadConfiguration {
  const { given, unread, profiles } = settingsOf(sources);
  const collected = new CollectedSettings();
  for (const setting of given) collected.add(setting);
  const { configuration, unsupported } = collected;
  const judge = new SettingsJudge(configuration, [...unread, ...given]);
  const invalid = collected.invalidValues();
  if (invalid.length > 0) throw new ConfigurationError(invalid);

  const verdicts = [
    ...unsupported.map((setting) => judge.unsupported(setting)),
    ...unread.map((setting) => judge.unread(setting)),
  ];
  const problems = [
    ...verdicts.flatMap((verdict) => (verdict.kind === 'stop' ? [verdict.problem] : [])),
    ...[...profiles].flatMap((profile) => judge.problemOfProfile(profile) ?? []),
    ...RULES.flatMap((rule) => rule(configuration) ?? []),
    ...collected.refusals(),
  ];
  if (problems.length > 0) throw new ConfigurationError(problems);
  const unknown = verdicts.filter((verdict) => verdict.kind === 'unknown');
  const ignored = verdicts.filter((verdict) => verdict.kind === 'ignored');
  return { configuration, notices: noticesOf(unknown, [...collected.withoutEffect(), ...ignored]) };
}

/** The settings that apply, those of sources that are not read, and the profiles that chose among documents. */
function settingsOf({ file, directories = [], environment = {}, flags = {} }: ConfigurationSources) {
  const documents = file === undefined ? [] : documentsOfYaml(readSettingsFile(file), file, environment);
  const variables = settingsOfEnvironment(environment);
  const java = settingsOfJavaVariables(environment);
  const profiles = activeProfiles([...documents.filter(isUnconditional).flat(), ...variables, ...java]);
  const given = [...settingsOfProfiles(documents, profiles), ...variables, ...settingsOfFlags(flags)];
  const further = settingsOfFurtherFiles({ file, directories, settings: [...given, ...java], profiles });
  return { given, unread: [...further, ...java], profiles };
}

class CollectedSettings {
  readonly #values = new Map<AnySetting, GivenValue>();
  readonly #trees = new Map<AnySetting, GivenTree>();
  /** By flat name, so that a later source overrides an earlier one in any spelling. */
  readonly #unsupported = new Map<string, GivenSetting>();
  readonly configuration = new Configuration(this.#values, this.#trees);

  get unsupported(): readonly GivenSetting[] {
    return [...this.#unsupported.values()];
  }

  add(given: GivenSetting): void {
    const { path, raw, origin } = given;
    const located = locate(path);
    if (located.kind !== 'setting') this.#unsupported.set(flatName(path), given);
    else if (isTreeSetting(located.setting)) this.#addLeaf(located.setting, located.below, raw, origin);
    else this.#values.set(located.setting, { raw, origin });
  }

  #addLeaf(setting: AnySetting, below: readonly string[], raw: GivenSetting['raw'], origin: Origin): void {
    const { content, origins } = this.#trees.get(setting) ?? {
      content: {},
      origins: new Map<string, Origin>(),
    };
    this.#trees.set(setting, {
      content: withLeaf(content, below, raw),
      origins: new Map([...origins, [below.join('.').toLowerCase(), origin]]),
    });
  }

  invalidValues(): string[] {
    return SETTING_ENTRIES.flatMap(([path, setting]) => {
      const given = this.#values.get(setting);
      if (given === undefined || isTreeSetting(setting)) return [];
      try {
        setting.parse(given.raw);
        return [];
      } catch (error) {
        if (!(error instanceof ValueFailure)) throw error;
        const reason = SECRET_NAME.test(path)
          ? error.message.replace(String(given.raw).trim(), MASK)
          : error.message;
        return [`${path} (${originText(given.origin)}): ${reason}`];
      }
    });
  }

  /** Settings that would change what the user relies on, so that they cannot just be passed over. */
  refusals(): readonly string[] {
    const { configuration } = this;
    return SETTING_ENTRIES.flatMap(([path, setting]) => {
      if (isTreeSetting(setting) || setting.effect.kind !== 'refused') return [];
      const given = configuration.given(setting);
      if (given === undefined || sameValue(configuration.value(setting), setting.defaultValue)) return [];
      const standard = setting.defaultText === '' ? 'leave it out' : `leave it at ${setting.defaultText}`;
      return [`${path} (${originText(given.origin)}): ${setting.effect.reason}; ${standard}.`];
    });
  }

  withoutEffect(): readonly IgnoredSetting[] {
    return SETTING_ENTRIES.flatMap(([path, setting]): readonly IgnoredSetting[] => {
      const { effect } = setting;
      if (effect.kind !== 'none') return [];
      const names = this.#values.has(setting) ? [path] : [];
      const leaves = leavesOf(this.#trees.get(setting)?.content ?? {}).map(([name]) => `${path}.${name}`);
      return [...names, ...leaves].map((name) => ({ name, reason: effect.reason }));
    });
  }
}

function sameValue(a: unknown, b: unknown): boolean {
  return a === b || (Array.isArray(a) && Array.isArray(b) && a.join() === b.join());
}
