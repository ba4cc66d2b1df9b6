/** Reads only the settings below `grevy.jobs`, for tests. The rest of a file may need secrets that a test does not have. */
import type { EngineSettings } from '@grevy/engine';
import type { JobPolicyValue } from '@grevy/protocol';
import { CollectedSettings } from './collected-settings.js';
import { ConfigurationError } from './configuration-error.js';
import { configuredDefaultBackoff, configuredJobPolicies } from './job-policies.js';
import { settingsOf } from './read-configuration.js';
import type { Environment } from './sources/environment-variables.js';
import { nameOf } from './sources/given-setting.js';
import { flatName, startsWithAny } from './sources/spelling.js';

export interface JobSettings {
  readonly policies: readonly JobPolicyValue[];
  readonly defaultBackoff: EngineSettings['defaultJobBackoff'];
}

/**
 * Reads the job policies and the default backoff from a configuration file and the environment.
 * @throws ConfigurationError if a setting is unknown or invalid
 */
export function readJobSettings(file: string, environment: Environment): JobSettings {
  const { given, profiles } = settingsOf({ file, environment });
  const ofJobs = given.filter(({ path }) => startsWithAny(flatName(path), ['grevy.jobs']));
  const collected = new CollectedSettings(ofJobs, profiles);
  const { configuration, unsupported } = collected;
  const problems = [
    ...collected.invalidValues(),
    ...unsupported.map((each) => `Unknown setting ${nameOf(each)}`),
  ];
  if (problems.length > 0) throw new ConfigurationError(problems);
  return {
    policies: configuredJobPolicies(configuration),
    defaultBackoff: configuredDefaultBackoff(configuration),
  };
}
