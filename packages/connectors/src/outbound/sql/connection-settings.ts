/**
 * The input `connection`: a JDBC URL or single fields, and the properties of PostgreSQL's JDBC driver. The URL never reaches
 * the driver, which would read the files that it names.
 */
import { unescape } from 'node:querystring';
import type { JsonObject } from '@grevy/client';
import { ConnectorInputError } from '../../errors.js';
import { type Input, input, invalidInput } from '../../input.js';
import { isJsonObject } from '../../json.js';
import {
  DEFAULT_CONNECT_TIMEOUT_MS,
  DEFAULT_SQL_TIMEOUT_MS,
  MAX_CONNECT_TIMEOUT_MS,
  MAX_SQL_HOSTS,
  MAX_SQL_TIMEOUT_MS,
} from '../../limits.js';
import type { Endpoint } from '@grevy/runtime/outgoing/host-pattern';
import type { ClientTls } from '../../network/http-message.js';

/** The values of `targetServerType`. `master` and `slave` are the older names of `primary` and `secondary`. */
const SERVER_TYPES = [
  'any',
  'primary',
  'secondary',
  'preferPrimary',
  'preferSecondary',
  'master',
  'slave',
  'preferSlave',
] as const;

export type ServerType = (typeof SERVER_TYPES)[number];

export interface ConnectionSettings {
  /** The database's hosts, in the order in which they are tried. */
  readonly endpoints: readonly Endpoint[];
  readonly targetServerType: ServerType;
  readonly channelBinding: 'disable' | 'prefer' | 'require';
  readonly user: string;
  readonly password: string | undefined;
  readonly database: string;
  readonly applicationName: string;
  /** Command-line options for the session; empty for none. */
  readonly options: string;
  readonly sslMode: 'disable' | 'allow' | 'prefer' | 'require' | 'verify-ca' | 'verify-full';
  readonly tls: ClientTls;
  readonly connectTimeoutMs: number;
  readonly statementTimeoutMs: number;
}

const DEFAULT_PORT = 5432;

const text = input.optional(input.text);
const entries = input.optional(input.context, {});
const seconds = input.optional(input.number, 0);
const binding = input.optional(input.choice('disable', 'prefer', 'require'));

const pem: Input<string | undefined> = (value, path) => {
  const given = text(value, path);
  if (given === undefined || given.includes('-----BEGIN ')) return given;
  throw new ConnectorInputError(
    `Connectors read no files, so '${path}' cannot be a path. Give it the PEM text itself, for example from a secret.`,
  );
};

const PROPERTIES = {
  user: text,
  password: text,
  ApplicationName: input.optional(input.text, 'grevy-connectors'),
  currentSchema: text,
  options: text,
  readOnly: input.optional(input.boolean, false),
  ssl: input.optional(input.boolean, false),
  sslmode: input.optional(input.choice('disable', 'allow', 'prefer', 'require', 'verify-ca', 'verify-full')),
  sslrootcert: pem,
  sslcert: pem,
  sslkey: pem,
  sslpassword: text,
  channelBinding: binding,
  // This is `psql`'s spelling of `channelBinding`, which the URLs of hosted databases use.
  channel_binding: binding,
  targetServerType: input.optional(input.choice(...SERVER_TYPES), 'any'),
  connectTimeout: seconds,
  loginTimeout: seconds,
  socketTimeout: seconds,
};

/** The properties that only tune the JDBC driver. They make no difference to a single statement on a new connection. */
const TUNING = new Set([
  'assumeMinServerVersion',
  'binaryTransfer',
  'defaultRowFetchSize',
  'prepareThreshold',
  'preparedStatementCacheQueries',
  'reWriteBatchedInserts',
  'stringtype',
  'tcpKeepAlive',
]);

interface Address extends Pick<ConnectionSettings, 'endpoints'> {
  readonly database: string | undefined;
  readonly properties: JsonObject;
}

export const readConnection: Input<ConnectionSettings> = (value, path) => {
  const fallback = isJsonObject(value) && value.uri === undefined && 'host' in value ? 'detailed' : 'uri';
  const { authType } = input.object({ authType: input.optional(input.choice('uri', 'detailed'), fallback) })(
    value,
    path,
  );
  return settingsOf(authType === 'uri' ? readUri(value, path) : readDetails(value, path), path);
};

const readUri: Input<Address> = (value, path) => {
  const { uri, uriProperties } = input.object({ uri: input.text, uriProperties: entries })(value, path);
  // `#` is escaped so that the URL parser does not read it as a fragment. A JDBC URL has no fragment, and a password may contain
  // `#`.
  const plain = uri
    .trim()
    .replace(/^jdbc:/i, '')
    .replaceAll('#', '%23');
  const [, before = '', hosts = '', after = ''] =
    /^(postgres(?:ql)?:\/\/(?:[^/?]*@)?)([^/?]*)(.*)$/is.exec(plain) ?? [];
  const texts = hosts.split(',', MAX_SQL_HOSTS + 1).map((host) => before + host + after);
  const urls = texts.every((each) => URL.canParse(each)) ? texts.map((each) => new URL(each)) : [];
  const [url] = urls;
  if (url === undefined || urls.length > MAX_SQL_HOSTS || urls.some(({ hostname }) => /^$|%/.test(hostname)))
    throw invalidInput(
      `${path}.uri`,
      `a URL of PostgreSQL with 1 to ${MAX_SQL_HOSTS} hosts, such as jdbc:postgresql://host:5432/database`,
      uri,
    );
  const parameters = [...url.searchParams].map(([name, given]): [string, string] => [
    name,
    name === 'ssl' && given === '' ? 'true' : given,
  ]);
  return {
    endpoints: urls.map(({ hostname, port }) => ({
      host: hostname.replace(/^\[|\]$/g, ''),
      port: port === '' ? DEFAULT_PORT : Number(port),
    })),
    database: text(unescape(url.pathname.slice(1)), path),
    properties: {
      user: unescape(url.username),
      password: unescape(url.password),
      ...Object.fromEntries(parameters),
      ...uriProperties,
    },
  };
};

const readDetails: Input<Address> = (value, path) => {
  const { host, port, username, password, databaseName, properties } = input.object({
    host: input.text,
    port: input.optional(input.number, DEFAULT_PORT),
    username: text,
    password: text,
    databaseName: text,
    properties: entries,
  })(value, path);
  if (!Number.isInteger(port) || port < 1 || port > 65_535)
    throw invalidInput(`${path}.port`, 'a port', port);
  return {
    endpoints: [{ host: host.trim(), port }],
    database: databaseName,
    properties: {
      ...properties,
      ...(username !== undefined && { user: username }),
      ...(password !== undefined && { password }),
    },
  };
};

function settingsOf({ endpoints, database, properties }: Address, path: string): ConnectionSettings {
  const unknown = Object.keys(properties).find(
    (name) => !Object.hasOwn(PROPERTIES, name) && !TUNING.has(name),
  );
  if (unknown !== undefined) {
    throw new ConnectorInputError(
      `The connection property '${unknown}' is not supported. The SQL connector has: ${Object.keys(PROPERTIES).join(', ')}.`,
    );
  }
  const given = input.object(PROPERTIES)(properties, `${path}.properties`);
  const { user, currentSchema, sslrootcert } = given;
  if (user === undefined)
    throw new ConnectorInputError(
      `Expected '${path}' to have a user name, as 'username' or as the property 'user'.`,
    );
  const options = [
    given.options ?? [],
    currentSchema === undefined ? [] : `-c search_path=${currentSchema.replace(/[\s\\]/g, '\\$&')}`,
    given.readOnly ? '-c default_transaction_read_only=on' : [],
  ].flat();
  // A NUL is rejected, because it ends a value in the startup message, and the rest would become further settings.
  if ([user, database, given.ApplicationName, ...options].some((each) => each?.includes('\0') === true))
    throw new ConnectorInputError(`The input '${path}' must not have a NUL character.`);
  const bindings = [given.channelBinding, given.channel_binding];
  return {
    endpoints,
    targetServerType: given.targetServerType,
    channelBinding: (['require', 'prefer'] as const).find((mode) => bindings.includes(mode)) ?? 'disable',
    user,
    password: given.password,
    database: database ?? user,
    applicationName: given.ApplicationName,
    options: options.join(' '),
    sslMode: given.sslmode ?? (given.ssl || sslrootcert !== undefined ? 'verify-full' : 'prefer'),
    tls: {
      certificate: given.sslcert,
      privateKey: given.sslkey,
      password: given.sslpassword,
      trusted: sslrootcert === undefined ? undefined : [sslrootcert],
    },
    connectTimeoutMs: timeoutMs(
      Math.max(given.connectTimeout, given.loginTimeout),
      DEFAULT_CONNECT_TIMEOUT_MS,
      MAX_CONNECT_TIMEOUT_MS,
    ),
    statementTimeoutMs: timeoutMs(given.socketTimeout, DEFAULT_SQL_TIMEOUT_MS, MAX_SQL_TIMEOUT_MS),
  };
}

function timeoutMs(givenSeconds: number, defaultMs: number, maxMs: number): number {
  return givenSeconds > 0 ? Math.min(givenSeconds * 1000, maxMs) : defaultMs;
}
