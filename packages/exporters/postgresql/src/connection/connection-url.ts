/**
 * Parses a connection URL as PostgreSQL's own clients do. The driver's parser interprets `sslmode` differently and ignores typos.
 */
import { SettingError } from '../errors.js';
import { CONNECT_TIMEOUT_MS } from '../limits.js';

const SSL_MODES = ['disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full'] as const;
const CHANNEL_BINDINGS = ['disable', 'prefer', 'require'] as const;
/** The accepted values of `target_session_attrs`. They all act alike, because the exporter always looks for a writable server. */
const SESSION_ATTRIBUTES = ['any', 'read-write', 'primary'] as const;

const PARAMETERS = [
  ...['host', 'port', 'dbname', 'user', 'password', 'connect_timeout', 'application_name', 'options'],
  ...[
    'sslmode',
    'sslrootcert',
    'sslcert',
    'sslkey',
    'sslpassword',
    'channel_binding',
    'target_session_attrs',
  ],
];

const DEFAULT_PORT = 5432;

export interface Endpoint {
  /** A name, an address, or the directory of a Unix socket. */
  readonly host: string;
  readonly port: number;
}

export interface ConnectionSettings {
  /** The servers to connect to, in the order in which they are tried. */
  readonly endpoints: readonly Endpoint[];
  readonly database: string;
  readonly user: string;
  readonly password: string | undefined;
  readonly sslMode: (typeof SSL_MODES)[number];
  /** The file with the trusted CAs, or undefined to use those of Node.js. */
  readonly caFile: string | undefined;
  readonly certificateFile: string | undefined;
  readonly keyFile: string | undefined;
  readonly keyPassword: string | undefined;
  readonly channelBinding: (typeof CHANNEL_BINDINGS)[number];
  /** The connect timeout, where 0 means no timeout. */
  readonly connectTimeoutMs: number;
  readonly applicationName: string;
  readonly options: string | undefined;
}

const URL_PARTS = /^postgres(?:ql)?:\/\/(?:([^:/?@]*)(?::([^/?]*))?@)?([^/?@]*)(?:\/([^?@]*))?(?:\?(.*))?$/s;
const HOST_AND_PORT = /^(?:\[([^\]]*)\]|([^:]*))(?::(\d*))?$/;
const ENCODING_ADVICE = 'Percent-encode the characters @ : / ? & % in a password, such as %40 for @.';

/**
 * Parses a connection URL.
 * @throws {SettingError} whose message has no part of the URL that could be a password
 */
export function parseConnectionUrl(url: string): ConnectionSettings {
  const parts = URL_PARTS.exec(url.trim());
  const authorities = parts?.[3]?.split(',').map((each) => HOST_AND_PORT.exec(each));
  if (parts === null || authorities === undefined || authorities.includes(null)) {
    throw invalid(`Expected a URL such as postgresql://user:password@host:5432/database. ${ENCODING_ADVICE}`);
  }
  const [, user = '', password = '', , database = '', query = ''] = parts;
  const given = new Map([
    ['user', decoded(user)],
    ['password', decoded(password)],
    ['dbname', decoded(database)],
    ['host', authorities.map((each) => decoded(each?.[1] ?? each?.[2] ?? '')).join(',')],
    ['port', authorities.map((each) => each?.[3] ?? '').join(',')],
    ...parametersOf(query),
  ]);
  return settingsOf((name) => given.get(name) || undefined);
}

function settingsOf(given: (name: string) => string | undefined): ConnectionSettings {
  const user = given('user');
  if (user === undefined) throw invalid('The URL names no user, as in postgresql://user@host/database.');
  const trustsSystem = given('sslrootcert') === 'system';
  const caFile = trustsSystem ? undefined : given('sslrootcert');
  const sslMode = oneOf('sslmode', SSL_MODES, given('sslmode') ?? (trustsSystem ? 'verify-full' : 'prefer'));
  // Anybody can get a certificate from a public CA, so the system's CAs are useful only if the host name is verified too.
  if (trustsSystem && sslMode !== 'verify-full')
    throw invalid('sslrootcert=system needs sslmode=verify-full.');
  if (sslMode === 'verify-ca' && caFile === undefined)
    throw invalid('sslmode=verify-ca needs the file of a CA in sslrootcert.');
  if ((given('sslcert') === undefined) !== (given('sslkey') === undefined))
    throw invalid('sslcert and sslkey are needed together.');
  oneOf('target_session_attrs', SESSION_ATTRIBUTES, given('target_session_attrs') ?? 'any');
  const timeout = given('connect_timeout');
  if (timeout !== undefined && !/^\d{1,6}$/.test(timeout))
    throw invalid('connect_timeout is a number of seconds.');
  return {
    endpoints: endpointsOf((given('host') ?? '').split(','), (given('port') ?? '').split(',')),
    database: given('dbname') ?? user,
    user,
    password: given('password'),
    sslMode,
    caFile,
    certificateFile: given('sslcert'),
    keyFile: given('sslkey'),
    keyPassword: given('sslpassword'),
    channelBinding: oneOf('channel_binding', CHANNEL_BINDINGS, given('channel_binding') ?? 'prefer'),
    connectTimeoutMs: timeout === undefined ? CONNECT_TIMEOUT_MS : Number(timeout) * 1000,
    applicationName: given('application_name') ?? 'grevy',
    options: given('options'),
  };
}

/** Pairs the hosts with their ports. A single port applies to all hosts. */
function endpointsOf(hosts: readonly string[], ports: readonly string[]): readonly Endpoint[] {
  return hosts.map((host, index) => {
    const port = Number(ports[ports.length === 1 ? 0 : index] || DEFAULT_PORT);
    if (host === '')
      throw invalid('The URL names no host. For a Unix socket, add ?host=/var/run/postgresql.');
    if (!Number.isInteger(port) || port < 1 || port > 65_535)
      throw invalid('A port is a number from 1 to 65535.');
    return { host, port };
  });
}

function parametersOf(query: string): (readonly [string, string])[] {
  return query
    .split('&')
    .filter((parameter) => parameter !== '')
    .map((parameter) => {
      const [, name = '', value = ''] = /^(\w+)=(.*)$/s.exec(parameter) ?? [];
      // A password with an unescaped `?` makes the rest of the password look like a query string, followed by `@host`. So if the
      // query string contains `@`, the parameter's name may be a part of the password, and the error must not quote it.
      const isNameSafe = name !== '' && !query.includes('@');
      if (name === 'ssl' && value === 'true') return ['sslmode', 'require'];
      if (PARAMETERS.includes(name)) return [name, decoded(value)];
      throw invalid(
        `The URL has ${isNameSafe ? `the unknown parameter ${name}` : 'an unknown parameter'}. Supported are ${PARAMETERS.join(', ')}. ${ENCODING_ADVICE}`,
      );
    });
}

function oneOf<Word extends string>(name: string, words: readonly Word[], given: string): Word {
  const word = words.find((each) => each === given);
  if (word === undefined) throw invalid(`Expected ${name} to be one of ${words.join(', ')}.`);
  return word;
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw invalid(`The URL has a % that begins no escape. ${ENCODING_ADVICE}`);
  }
}

function invalid(message: string): SettingError {
  return new SettingError('url', message);
}
