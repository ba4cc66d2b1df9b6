/** Derives the connection and login settings from the properties of Kafka's Java client, which existing configurations use. */
import type { KafkaConfig, SASLOptions } from 'kafkajs';
import { logicalLines, propertyOf, unescaped } from './java-properties.js';
import { type ReadFile, readTlsProperties, type TlsProperties } from './tls-properties.js';

export interface ClientSecurity extends Pick<KafkaConfig, 'ssl' | 'sasl'> {
  /**
   * Creates the TLS context. It is undefined if TLS is off, or uses the default certificate authorities and no client
   * certificate.
   */
  readonly createTlsContext?: TlsProperties['createContext'];
  /** The names of the properties that Grevy ignores. */
  readonly ignored: readonly string[];
}

type Properties = ReadonlyMap<string, string>;

const PROTOCOL = 'security.protocol';
const PROTOCOLS = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'];
const JAAS = 'sasl.jaas.config';

/**
 * The properties that configure SASL. The last three are librdkafka's names, which hosted services show for clients other than
 * Java.
 */
const SASL_PROPERTIES = ['sasl.mechanism', JAAS, 'sasl.mechanisms', 'sasl.username', 'sasl.password'];

/** Matches a line that continues the JAAS entry above it, although the backslash between them is missing. */
const JAAS_CONTINUATION =
  /^([\w.]+LoginModule\b|required\b|(username|password|serviceName|tokenauth)\s*=|\}?;)/;

/** Matches a comment or an option in a JAAS entry. An option's value may be in double quotes, in single quotes or bare. */
const JAAS_OPTION =
  /\/\*.*?\*\/|\/\/[^\n]*|(\w+)\s*=\s*(?:"((?:\\.|[^\\"])*)"|'((?:\\.|[^\\'])*)'|([^\s;]+))/gs;

const QUOTED_LOGIN = /\b(?:username|password)\s*=\s*"[^"]*"/g;

/**
 * Matches backslashes that the user meant literally but did not escape, as in `CORP\tom`. In a JAAS entry of a Java properties
 * file, each literal backslash must be written as four.
 */
const PLAIN_BACKSLASHES = /(?<!\\)(?!(?:\\{4})+(?!\\))\\+(?![\\"'=:#! ]|u[\da-fA-F]{4})/g;

/**
 * Reads the security settings from Kafka client properties, given as the text of a properties file or as a map.
 * @param readFile reads a file that a property names; without it, such properties are ignored
 * @throws {Error} if the login is incomplete or unsupported. The message names `source`, and never quotes a password.
 */
export function readClientProperties(
  config: unknown,
  source = "the argument 'producer.config'",
  readFile?: ReadFile,
): ClientSecurity {
  const properties = new Map(typeof config === 'string' ? propertiesOfText(config) : propertiesOfMap(config));
  const protocol = (properties.get(PROTOCOL) ?? 'PLAINTEXT').toUpperCase();
  if (!PROTOCOLS.includes(protocol)) throw unexpected(properties, PROTOCOL, PROTOCOLS, source);
  const usesSasl = protocol.startsWith('SASL');
  const ssl = protocol.endsWith('SSL');
  const tls = ssl ? readTlsProperties(properties, readFile) : undefined;
  const used = [PROTOCOL, ...(tls?.used ?? []), ...(usesSasl ? SASL_PROPERTIES : [])];
  return {
    ssl,
    ...(tls && { createTlsContext: tls.createContext }),
    ...(usesSasl ? { sasl: saslOptions(properties, source) } : {}),
    ignored: [...properties.keys()].filter((name) => !used.includes(name)),
  };
}

function propertiesOfText(text: string): readonly (readonly [string, string])[] {
  const lines: string[] = [];
  for (const line of logicalLines(text)) {
    const continuesJaas = lines.at(-1)?.startsWith(JAAS) === true && JAAS_CONTINUATION.test(line);
    lines.push(continuesJaas ? `${lines.pop()}\n${line}` : line);
  }
  return lines.map(withEscapedBackslashes).map(propertyOf);
}

/** Escapes literal backslashes in JAAS credentials. Java's rules would otherwise drop them or read a control character. */
function withEscapedBackslashes(line: string): string {
  return line.replace(QUOTED_LOGIN, (option) => option.replace(PLAIN_BACKSLASHES, (run) => run.repeat(4)));
}

/** Flattens a map into properties, because the configuration parser has split dotted names into nested maps. */
function propertiesOfMap(
  value: unknown,
  path: readonly string[] = [],
): readonly (readonly [string, string])[] {
  if (typeof value === 'object' && value !== null) {
    return Object.entries(value).flatMap(([name, below]) => propertiesOfMap(below, [...path, name]));
  }
  return path.length === 0 ? [] : [[path.join('.').toLowerCase(), String(value).trim()]];
}

function saslOptions(properties: Properties, source: string): SASLOptions {
  const name = properties.has('sasl.mechanisms') ? 'sasl.mechanisms' : 'sasl.mechanism';
  const mechanism = (properties.get(name) ?? 'PLAIN').toLowerCase();
  if (mechanism !== 'plain' && mechanism !== 'scram-sha-256' && mechanism !== 'scram-sha-512') {
    throw unexpected(properties, name, ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'], source);
  }
  const options = jaasOptions(properties.get(JAAS) ?? '');
  if (options.get('tokenauth')?.toLowerCase() === 'true') {
    throw new Error(`Delegation tokens ('tokenauth' in '${JAAS}') are not supported. Use a user's password.`);
  }
  const required = (option: string): string => {
    const value = options.get(option) ?? properties.get(`sasl.${option}`) ?? '';
    if (value !== '') return value;
    throw new Error(
      `Expected '${JAAS}' in ${source} to have ${option}="…", because '${PROTOCOL}' asks for SASL.`,
    );
  };
  return { mechanism, username: required('username'), password: required('password') };
}

function jaasOptions(entry: string): Properties {
  const options = new Map<string, string>();
  for (const [, name, doubleQuoted, singleQuoted, bare = ''] of entry.matchAll(JAAS_OPTION)) {
    const quoted = doubleQuoted ?? singleQuoted;
    if (name !== undefined) options.set(name, quoted === undefined ? bare : unescaped(quoted));
  }
  return options;
}

/**
 * Returns the error for an unsupported value. It quotes only the first word, because the rest may contain the password if line
 * breaks were lost.
 */
function unexpected(properties: Properties, name: string, allowed: readonly string[], source: string): Error {
  const value = properties.get(name) ?? '';
  const [word = ''] = value.split(/[\s,;]/);
  const ending =
    word === value
      ? ''
      : ' followed by more. Put each property on a line of its own (in YAML, below `config: |`)';
  return new Error(
    `Expected '${name}' in ${source} to be one of ${allowed.join(', ')}, but was '${word}'${ending}.`,
  );
}
