/** Checks the environment of an application that embeds a server. An embedded server takes its settings only from options. */
import { Configuration } from '../configuration.js';
import { ConfigurationError } from '../configuration-error.js';
import { locate } from '../known-paths.js';
import { SETTINGS, type AnySetting } from '../settings/settings.js';
import { settingsOfEnvironment, type Environment } from '../sources/environment-variables.js';
import { writtenName } from '../sources/given-setting.js';
import { flatName, startsWithAny } from '../sources/spelling.js';
import { SettingsJudge } from './judge-settings.js';
import type { SettingPath } from './newer-names.js';

/**
 * The prefixes of the environment variables that are checked. Variables for Spring or an HTTP server are left alone, because they
 * may belong to the host application.
 */
const FOR_THE_ENGINE = ['zeebe', 'camunda', 'grevy'];

/**
 * Checks that the environment requests no protection that the embedded server's options lack.
 * @param protections the security settings that correspond to the server's options
 * @throws ConfigurationError if an environment variable requests such a protection
 */
export function checkEmbeddedEnvironment(
  environment: Environment,
  protections: Readonly<Partial<Record<SettingPath, string>>>,
): void {
  const table: Readonly<Record<string, AnySetting>> = SETTINGS;
  const origin = { kind: 'flag', flag: 'options' } as const;
  const values = Object.entries(protections).flatMap(([path, raw]) => {
    const setting = table[path];
    return setting === undefined ? [] : [[setting, { raw, origin }] as const];
  });
  const given = settingsOfEnvironment(environment).filter(({ path }) => {
    const located = locate(path);
    // Supported settings that have nothing to do with security are not checked, because the application may read their
    // environment variables itself and pass them on as options.
    const isJudged =
      located.kind !== 'setting' ||
      located.path in protections ||
      located.path.startsWith('camunda.security.');
    return isJudged && startsWithAny(flatName(path), FOR_THE_ENGINE);
  });
  const judge = new SettingsJudge(new Configuration(new Map(values), new Map()), given);
  const problems = given.flatMap((setting) => {
    const verdict = judge.unread(setting);
    if (verdict.kind !== 'stop' || verdict.topic !== 'security') return [];
    return [
      `${writtenName(setting)} is about security, but startServer takes its settings from its options alone. ` +
        'Use gateway.settings.authentication and gateway.tls, or pass `environment: {}` to ignore the variable.',
    ];
  });
  if (problems.length > 0) throw new ConfigurationError(problems);
}
