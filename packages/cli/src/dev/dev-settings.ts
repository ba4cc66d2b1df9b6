/** Loads the project's settings for a local server, and generates passwords for its initial users. */
import { readSettingsFile } from '@grevy/configuration';
import { configurationFiles, type LoadedConfiguration } from '@grevy/server/configuration';
import { randomBytes } from 'node:crypto';
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { configured } from '../commands/server/start.js';
import { UsageFailure } from '../terminal/failure.js';
import type { DevOptions } from './dev-options.js';
import { ENV_FILES, EnvFiles } from './env-files.js';
import { shellEnvironment } from './process-environment.js';

const DEV_HOST = '127.0.0.1';
const FOLDER = '.dev';
const PASSWORDS_FILE = `${FOLDER}/passwords.env`;
const PASSWORD_PLACEHOLDER = /password["']?\s*:\s*["']?\$\{(\w+)\}/gi;
const APPLICATION_USER = 'application';

interface User {
  readonly username: string;
  readonly password: string;
}

export interface DevSettings extends LoadedConfiguration {
  readonly options: DevOptions;
  readonly envFiles: EnvFiles;
  /** The environment variables of the shell, together with those from the `.env` files. */
  readonly environment: NodeJS.ProcessEnv;
  /** The initial users that the application and the connectors use to sign in. */
  readonly programUsers: readonly User[];
  /** The credentials of an initial user who may run connectors. */
  readonly connectorCredentials: NodeJS.ProcessEnv | undefined;
  /** The variables with which the application signs in. */
  readonly credentials: NodeJS.ProcessEnv;
  readonly signInHints: readonly string[];
}

/**
 * Loads the server's settings for `grevy dev`.
 * @throws UsageFailure if the settings are invalid
 */
export function loadDevSettings(options: DevOptions): DevSettings {
  mkdirSync(FOLDER, { recursive: true, mode: 0o700 });
  writeFileSync(`${FOLDER}/.gitignore`, '*\n');
  const envFiles = new EnvFiles();
  const environment = envFiles.addedTo(shellEnvironment());
  // Generated passwords take precedence over `.env`, because the stored users keep the password that was generated for them.
  const load = (candidates?: NodeJS.ProcessEnv): LoadedConfiguration =>
    configured(
      { ...options, host: DEV_HOST, data: `${FOLDER}/data` },
      {
        ZEEBE_LOG_LEVEL: 'warn',
        ...candidates,
        ...environment,
        ...generatedPasswords(),
        ...shellEnvironment(),
      },
    );
  const candidates = newPasswords(configurationFiles(options.config, environment));
  const { users = [], memberships = [] } =
    load(candidates).server.gateway?.settings?.identityData?.initialData ?? {};
  // Save only the passwords that were generated for users. A generated value is useless for other passwords, such as that of a
  // database or a mail server.
  for (const [name, candidate] of Object.entries(candidates))
    if (users.some(({ password }) => password === candidate))
      appendFileSync(PASSWORDS_FILE, `\n${name}=${candidate}`, { mode: 0o600 });

  const passwords = generatedPasswords();
  const configuration = load();
  if (configuration.server.cluster !== undefined || configuration.standaloneGateway !== undefined)
    throw new UsageFailure(
      'The settings are those of a cluster. Name a file for a single server with --config.',
    );
  const application = users.find(({ username }) => username === APPLICATION_USER);
  const userWith = (role: string) =>
    users.find(({ username }) =>
      memberships.some(
        (each) =>
          each.containerType === 'ROLE' &&
          each.containerId === role &&
          each.memberType === 'USER' &&
          each.memberId === username,
      ),
    );
  const connectors = userWith('connectors') ?? userWith('admin');
  return {
    ...configuration,
    server: withPlayByDefault(configuration),
    notices: [...envFiles.notices, ...configuration.notices],
    envFiles,
    options,
    environment,
    programUsers: users.filter((user) => user === application || user === connectors),
    connectorCredentials: credentialsOf(connectors),
    credentials: credentialsOf(application) ?? {},
    signInHints: Object.values(passwords).flatMap((password) => {
      const names = users
        .filter((user) => user !== application && user.password === password)
        .map(({ username }) => username);
      return names.length === 0 ? [] : `Sign in as ${names.join(', ')} with the password ${password}`;
    }),
  };
}

/** The files whose change restarts the server. */
export function settingsFiles({ config }: DevOptions): readonly string[] {
  return ENV_FILES.concat(configurationFiles(config, new EnvFiles().addedTo(shellEnvironment())));
}

/**
 * Enables Play unless the settings say otherwise. An environment variable cannot supply this default, because it would override
 * the project's file.
 */
function withPlayByDefault({ server, effective }: LoadedConfiguration): LoadedConfiguration['server'] {
  const isGiven = effective.some(({ path, origin }) => path === 'grevy.monitor.play' && origin !== 'default');
  return isGiven ? server : { ...server, rest: server.rest && { ...server.rest, hasPlay: true } };
}

function generatedPasswords(): NodeJS.ProcessEnv {
  return new EnvFiles([PASSWORDS_FILE]).addedTo({});
}

function credentialsOf(user: User | undefined): NodeJS.ProcessEnv | undefined {
  return user && { CAMUNDA_BASIC_AUTH_USERNAME: user.username, CAMUNDA_BASIC_AUTH_PASSWORD: user.password };
}

function newPasswords(files: readonly string[]): Readonly<Record<string, string>> {
  const text = files.map(readSettingsFile).join('\n');
  return Object.fromEntries(
    [...text.matchAll(PASSWORD_PLACEHOLDER)].map(([, name = '']) => [
      name,
      randomBytes(12).toString('base64url'),
    ]),
  );
}
