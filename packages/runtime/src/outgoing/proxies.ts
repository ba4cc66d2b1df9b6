/** The proxies that `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY` name (ADR 157). */
import { unescape } from 'node:querystring';
import {
  type Endpoint,
  endpointOf,
  type HostPattern,
  matchesHost,
  parseHostPattern,
} from './host-pattern.js';

export interface HttpProxy extends Endpoint {
  readonly usesTls: boolean;
  /** The headers to send to the proxy: `Proxy-Authorization` if the proxy's URL has a user name. */
  readonly headers: Readonly<Record<string, string>>;
}

type Environment = Readonly<Record<string, string | undefined>>;

export class Proxies {
  readonly #http: HttpProxy | undefined;
  readonly #https: HttpProxy | undefined;
  readonly #exceptions: readonly HostPattern[];

  /**
   * Reads the proxies from environment variables.
   * @throws TypeError for a variable that names no HTTP proxy
   */
  constructor(environment: Environment = {}) {
    const exceptions = exceptionsOf(environment);
    const isOff = exceptions.includes('*');
    this.#http = isOff ? undefined : proxyOf(environment, 'HTTP_PROXY');
    this.#https = isOff ? undefined : proxyOf(environment, 'HTTPS_PROXY');
    this.#exceptions = exceptions.flatMap(patternsOf);
  }

  /** Returns the proxy for an origin, or undefined if the origin is called directly. */
  of(origin: URL): HttpProxy | undefined {
    const proxy = origin.protocol === 'https:' ? this.#https : this.#http;
    return proxy === undefined || matchesAny(this.#exceptions, origin) ? undefined : proxy;
  }
}

/**
 * Returns the proxy that the process's environment sets for an origin. Loopback addresses are called directly, since a proxy
 * cannot reach them.
 * @throws TypeError only if the variable that applies to this origin is not the URL of an HTTP proxy
 */
export function proxyOfProcess(origin: URL): HttpProxy | undefined {
  const name = origin.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY';
  if (valueOf(process.env, name) === '') return undefined;
  const exceptions = ['localhost', ...exceptionsOf(process.env)];
  const isDirect = exceptions.includes('*') || matchesAny(exceptions.flatMap(patternsOf), origin);
  return isDirect ? undefined : proxyOf(process.env, name);
}

function exceptionsOf(environment: Environment): readonly string[] {
  return valueOf(environment, 'NO_PROXY').split(/[\s,]+/);
}

function matchesAny(patterns: readonly HostPattern[], origin: URL): boolean {
  const endpoint = endpointOf(origin);
  return patterns.some((pattern) => matchesHost(pattern, endpoint));
}

/** Reads a proxy variable. The lower-case name takes precedence, as it does in curl. */
function valueOf(environment: Environment, name: string): string {
  const values = [environment[name.toLowerCase()], environment[name]].map((value = '') => value.trim());
  return values.find((value) => value !== '') ?? '';
}

function proxyOf(environment: Environment, name: string): HttpProxy | undefined {
  const value = valueOf(environment, name);
  if (value === '') return undefined;
  const text = value.includes('://') ? value : `http://${value}`;
  const url = URL.canParse(text) ? new URL(text) : undefined;
  // The message does not quote the value, because it may contain a password.
  if (url === undefined || !/^https?:$/.test(url.protocol))
    throw new TypeError(
      `Expected ${name} to be the URL of an HTTP proxy, such as http://proxy.internal:3128.`,
    );
  const login = Buffer.from(`${unescape(url.username)}:${unescape(url.password)}`).toString('base64');
  return {
    ...endpointOf(url),
    usesTls: url.protocol === 'https:',
    headers: url.username === '' ? {} : { 'Proxy-Authorization': `Basic ${login}` },
  };
}

/** Parses an entry of `NO_PROXY`. A name matches itself and its subdomains, with or without a leading dot. */
function patternsOf(entry: string): readonly HostPattern[] {
  try {
    const pattern = parseHostPattern(entry.replace(/^\*?\./, ''));
    return typeof pattern.host === 'string'
      ? [pattern, { ...pattern, host: `*.${pattern.host}` }]
      : [pattern];
  } catch {
    // Invalid entries are ignored, because other programs share the variable and may use their own syntax, such as `<local>`.
    return [];
  }
}
