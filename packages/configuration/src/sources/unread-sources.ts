/**
 * Finds settings in places that Spring reads but Grevy does not: Java options, `SPRING_APPLICATION_JSON` and additional files.
 * Grevy never applies these settings. It only warns about them, or refuses to start.
 */
import { existsSync, statSync } from 'node:fs';
import { join, parse, resolve } from 'node:path';
import { ConfigurationError } from '../configuration-error.js';
import { readSettingsFile } from './settings-file.js';
import type { Environment } from './environment-variables.js';
import { itemsOf, nameOf, type GivenSetting } from './given-setting.js';
import { settingsOfProfiles } from './profiles.js';
import { flatName, startsWithAny } from './spelling.js';
import { documentsOfYaml } from './yaml-file.js';

const JAVA_OPTIONS = [
  'JAVA_OPTS',
  'JAVA_TOOL_OPTIONS',
  'JDK_JAVA_OPTIONS',
  '_JAVA_OPTIONS',
  'EXTRA_JVM_OPTS',
];
const SYSTEM_PROPERTY =
  /(?:^|\s)["']?-D((?:zeebe|camunda|grevy|spring|server|management)[._][^\s=]+)=(\S*)/gi;
const APPLICATION_JSON = 'SPRING_APPLICATION_JSON';
const EXTENSIONS = ['.yaml', '.yml', '.properties'];
const LOCATIONS = ['spring.config.location', 'spring.config.additional-location', 'spring.config.import'];

/**
 * Returns the settings in `SPRING_APPLICATION_JSON` and in the Java options.
 * @throws ConfigurationError if `SPRING_APPLICATION_JSON` is not valid JSON
 */
export function settingsOfJavaVariables(environment: Environment): readonly GivenSetting[] {
  const json = documentsOfYaml(environment[APPLICATION_JSON] ?? '', APPLICATION_JSON, undefined).flat();
  const properties = JAVA_OPTIONS.flatMap((variable) =>
    [...(environment[variable] ?? '').matchAll(SYSTEM_PROPERTY)].map(
      ([, name = '', value = '']): GivenSetting => ({
        path: name.split('.'),
        raw: value.replaceAll(/^["']|["']$/g, ''),
        origin: { kind: 'file', file: variable, line: undefined },
      }),
    ),
  );
  return [...json, ...properties];
}

export interface FurtherFiles {
  /** The only configuration files whose settings are applied. */
  readonly files: readonly string[];
  /** Directories in which Spring looks for `application.yaml` and its variants. */
  readonly directories: readonly string[];
  /** The settings that are known so far. They may name further configuration files. */
  readonly settings: readonly GivenSetting[];
  readonly profiles: ReadonlySet<string>;
}

/**
 * Returns the settings in the files that Spring would read, but Grevy does not apply.
 * @throws ConfigurationError if a location cannot be inspected, because it might contain a security setting
 */
export function settingsOfFurtherFiles(further: FurtherFiles): readonly GivenSetting[] {
  const { files, directories, settings, profiles } = further;
  const name = settings.findLast(({ path }) => flatName(path) === flatName('spring.config.name'));
  const baseNames = name === undefined ? ['application'] : itemsOf(name);
  const withProfiles = (path: string): readonly string[] => {
    const { dir, name: base } = parse(path);
    const variants = [...profiles].flatMap((profile) => EXTENSIONS.map((end) => `${base}-${profile}${end}`));
    return [path, ...variants.map((variant) => join(dir, variant))];
  };
  const filesAt = (path: string): readonly string[] =>
    statSync(path, { throwIfNoEntry: false })?.isDirectory() === true
      ? baseNames.flatMap((base) => EXTENSIONS.flatMap((end) => withProfiles(join(path, base + end))))
      : withProfiles(path);

  const usual = [...directories.filter((each) => existsSync(each)), ...files];
  const paths = new Set(
    [...usual, ...locationsIn(settings, files)].flatMap(filesAt).map((each) => resolve(each)),
  );
  const found: GivenSetting[] = [];
  // Iterating a set also visits the items that are added meanwhile, so imported files may import further files.
  for (const path of paths) {
    if (!existsSync(path) || files.some((file) => path === resolve(file))) continue;
    const ofFile = settingsOfFile(path, profiles);
    found.push(...ofFile);
    for (const imported of locationsIn(ofFile, [path]).flatMap(filesAt)) paths.add(resolve(imported));
  }
  return found;
}

/**
 * Returns the paths of the further configuration files or directories that the settings name.
 * @param files the files that contain the settings. An import is relative to one of them, or to the working directory.
 */
function locationsIn(settings: readonly GivenSetting[], files: readonly string[]): readonly string[] {
  return settings
    .filter(({ path }) => startsWithAny(flatName(path), LOCATIONS))
    .flatMap((setting) =>
      itemsOf(setting)
        .flatMap((group) => group.split(';'))
        .flatMap((location) => pathsOf(location, setting, files)),
    );
}

function pathsOf(location: string, setting: GivenSetting, files: readonly string[]): readonly string[] {
  const required = location.replace(/^optional:/, '');
  // Class path locations are skipped, because they contain the defaults of Camunda's distribution and not the user's settings.
  if (required.startsWith('classpath:')) return [];
  const path = required.replace(/^file:(\/\/(?=\/))?/, '');
  const existing = [path, ...files.map((file) => resolve(parse(file).dir, path))].filter((each) =>
    existsSync(each),
  );
  const isPlainPath = !/^\w{2,}:|[*[]/.test(path);
  if (existing.length > 0 || (isPlainPath && required !== location)) return existing;
  throw new ConfigurationError([
    `${nameOf(setting)} names settings that Grevy cannot read, and they might be about security. ` +
      'Put them into a YAML file and name it with --config or GREVY_CONFIG.',
  ]);
}

function settingsOfFile(file: string, profiles: ReadonlySet<string>): readonly GivenSetting[] {
  const text = readSettingsFile(file);
  if (!file.endsWith('.properties'))
    return settingsOfProfiles(documentsOfYaml(text, file, undefined), profiles);
  return text.split(/\r\n|\r|\n/).flatMap((line, index): readonly GivenSetting[] => {
    const [, name, value = ''] = /^\s*([^\s#!=:][^\s=:]*)\s*[=:\s]\s*(.*)$/.exec(line) ?? [];
    if (name === undefined || value === '') return [];
    return [{ path: name.split('.'), raw: value.trim(), origin: { kind: 'file', file, line: index + 1 } }];
  });
}
