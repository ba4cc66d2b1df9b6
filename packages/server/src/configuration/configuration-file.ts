/**
 * Finds the server's configuration files. It also knows the directories in which Camunda users usually keep such files, although
 * Grevy does not read them there.
 */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ConfigurationSources, Environment } from '@grevy/configuration';

/** The values of `--config`, or undefined without that flag. */
type FileFlags = readonly string[] | undefined;

/** The default file, relative to the working directory. It is read if it exists and no other file is named. */
const USUAL_FILE = 'config/application.yaml';

/** The directories that Spring searches by default, and the one in which set-ups for Camunda 8.8's image mount their file. */
const USUAL_DIRECTORIES = ['.', 'config', '/usr/local/camunda/config'];

/**
 * The variables that indicate a container. Grevy's image and Podman set the first, the start command `camunda` the second, and
 * Kubernetes the third.
 */
const CONTAINER_VARIABLES = ['container', 'GREVY_CAMUNDAHOME', 'KUBERNETES_SERVICE_HOST'];
/** The files that Docker and Podman create in a container. */
const CONTAINER_FILES = ['/.dockerenv', '/run/.containerenv'];

/** Returns the configuration files from the flags, or else the one from GREVY_CONFIG, or else the default file if it exists. */
export function configurationFiles(flags: FileFlags, environment: Environment): readonly string[] {
  const named = namedFiles(flags, environment);
  return named.length === 0 && existsSync(USUAL_FILE) ? [USUAL_FILE] : named;
}

/** The sources of the settings, and whether the server runs in a container, which affects some defaults. */
export interface ServerSources extends ConfigurationSources {
  readonly isContainer?: boolean;
}

/** Collects the sources of the settings. If the user names a file, the files in the usual directories are deliberately unused. */
export function configurationSources(flags: FileFlags, environment: Environment): ServerSources {
  const home = environment['GREVY_CAMUNDAHOME'];
  const ofImage = home === undefined ? [] : [join(zeebeHomeBeside(home), 'config')];
  return {
    file: configurationFiles(flags, environment),
    directories: namedFiles(flags, environment).length === 0 ? [...USUAL_DIRECTORIES, ...ofImage] : [],
    environment,
    isContainer: CONTAINER_VARIABLES.some((name) => name in environment) || CONTAINER_FILES.some(existsSync),
  };
}

/** Returns Zeebe's home directory in the image, which has `/usr/local/zeebe` beside `/usr/local/camunda`. */
export function zeebeHomeBeside(camundaHome: string): string {
  return join(dirname(camundaHome), 'zeebe');
}

function namedFiles(flags: FileFlags, environment: Environment): readonly string[] {
  return (flags ?? [environment['GREVY_CONFIG'] ?? '']).filter((file) => file !== '');
}
