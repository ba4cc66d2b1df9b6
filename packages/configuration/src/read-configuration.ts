/** Reads all sources and checks them: defaults ← file ← environment ← flags (spec 15 §8). */
import { CollectedSettings } from './collected-settings.js';
import { applyCompatibility } from './compatibility.js';
import type { Configuration } from './configuration.js';
import { problemsOfAuthentication } from './authentication-mode.js';
import { ConfigurationError } from './configuration-error.js';
import { problemsOfUsedDefaults } from './installation/statement.js';
import { emptySecretNotices } from './report/empty-secrets.js';
import { noticesOf } from './report/notices.js';
import { RULES } from './rules.js';
import { settingsOfEnvironment, type Environment } from './sources/environment-variables.js';
import { conflictsOf } from './sources/file-conflicts.js';
import { settingsOfFlags, type Flags } from './sources/flags.js';
import { activeProfiles, isUnconditional, settingsOfProfiles } from './sources/profiles.js';
import { readSettingsFile } from './sources/settings-file.js';
import { settingsOfFurtherFiles, settingsOfJavaVariables } from './sources/unread-sources.js';
import { documentsOfYaml } from './sources/yaml-file.js';
import { SettingsJudge } from './unsupported/judge-settings.js';

export interface ConfigurationSources {
  /** The path of a YAML file, or the paths of several, which are merged. */
  readonly file?: string | readonly string[] | undefined;
  /**
   * The directories in which Spring would look for further configuration files. The settings in those files are not applied, but
   * an unsupported one may prevent the server from starting.
   */
  readonly directories?: readonly string[];
  readonly environment?: Environment;
  readonly flags?: Flags;
}

export interface ReadConfiguration {
  readonly configuration: Configuration;
  /** One-line notices for the user about unknown settings, settings without effect, and empty secrets. */
  readonly notices: readonly string[];
}

/**
 * Reads all sources, and returns the validated configuration with notices for the user.
 * @throws ConfigurationError with every problem, when the file cannot be read or a setting cannot work
 */
export function readConfiguration(sources: ConfigurationSources): ReadConfiguration {
  const { given, unread, profiles } = settingsOf(sources);
  const collected = new CollectedSettings(given, profiles);
  const { configuration, unsupported } = collected;
  const judge = new SettingsJudge(configuration, [...unread, ...given]);
  const invalid = collected.invalidValues();
  if (invalid.length > 0) throw new ConfigurationError(invalid);
  const ofCompatibility = applyCompatibility(collected, given, profiles);

  const verdicts = [
    ...unsupported.map((setting) => judge.unsupported(setting)),
    ...unread.map((setting) => judge.unread(setting)),
  ];
  const problems = [
    ...verdicts.flatMap((verdict) => (verdict.kind === 'stop' ? [verdict.problem] : [])),
    ...[...profiles].flatMap((profile) => judge.problemOfProfile(profile) ?? []),
    ...RULES.flatMap((rule) => rule(configuration) ?? []),
    ...problemsOfAuthentication(configuration),
    ...problemsOfUsedDefaults(configuration),
    ...collected.refusals(),
  ];
  if (problems.length > 0) throw new ConfigurationError(problems);
  const unknown = verdicts.filter((verdict) => verdict.kind === 'unknown');
  const ignored = verdicts.filter((verdict) => verdict.kind === 'ignored');
  const withoutEffect = [...collected.withoutEffect(), ...collected.overridden(), ...ignored];
  return {
    configuration,
    notices: [
      ...noticesOf(unknown, withoutEffect),
      ...ofCompatibility,
      ...emptySecretNotices(given, sources.environment ?? {}),
    ],
  };
}

/**
 * Returns the settings that apply, the settings of sources that are not applied, and the active profiles, which select among YAML
 * documents.
 * @throws ConfigurationError if a file cannot be read, or if two files contradict each other
 */
export function settingsOf({
  file = [],
  directories = [],
  environment = {},
  flags = {},
}: ConfigurationSources) {
  const files = [file].flat();
  const documents = files.map((each) => documentsOfYaml(readSettingsFile(each), each, environment));
  const variables = settingsOfEnvironment(environment);
  const java = settingsOfJavaVariables(environment);
  const profiles = activeProfiles([
    ...documents.flat().filter(isUnconditional).flat(),
    ...variables,
    ...java,
  ]);
  const ofFiles = documents.map((ofFile) => settingsOfProfiles(ofFile, profiles));
  const conflicts = conflictsOf(ofFiles);
  if (conflicts.length > 0) throw new ConfigurationError(conflicts);
  const given = [...ofFiles.flat(), ...variables, ...settingsOfFlags(flags)];
  const further = settingsOfFurtherFiles({ files, directories, settings: [...given, ...java], profiles });
  return { given, unread: [...further, ...java], profiles };
}
