/** Which configuration file the commands read, and where others may lie that they do not read. */
import { existsSync } from 'node:fs';
import type { ConfigurationSources, Environment } from '@grevy/configuration';

/** Read when nothing names a file and it exists, relative to the working directory. */
const USUAL_FILE = 'config/application.yaml';

/** Where Spring looks by itself, and where set-ups for the image of Camunda 8.8 mount their file. */
const USUAL_DIRECTORIES = ['.', 'config', '/usr/local/camunda/config'];

/** The flag, then the variable GREVY_CONFIG, then the usual place; undefined for none. */
export function configurationFile(flag: string | undefined, environment: Environment): string | undefined {
  return namedFile(flag, environment) ?? (existsSync(USUAL_FILE) ? USUAL_FILE : undefined);
}

/** A user who names the file has chosen it over those in the usual directories. */
export function configurationSources(
  flag: string | undefined,
  environment: Environment,
): ConfigurationSources {
  return {
    file: configurationFile(flag, environment),
    directories: namedFile(flag, environment) === undefined ? USUAL_DIRECTORIES : [],
    environment,
  };
}

function namedFile(flag: string | undefined, environment: Environment): string | undefined {
  const named = flag ?? environment['GREVY_CONFIG'];
  return named === '' ? undefined : named;
}
