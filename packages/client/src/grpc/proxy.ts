/**
 * Chooses the HTTP proxy from `grpc_proxy`, `https_proxy` or `http_proxy`. The local machine and the hosts in `no_grpc_proxy` or
 * `no_proxy` are reached directly.
 */
import { BlockList, isIP, type Socket } from 'node:net';
import { request } from 'node:http';
import { hostOf, isLoopback } from '../gateway-address.js';

export interface Proxy {
  readonly host: string;
  readonly port: number;
  /** Value of the `proxy-authorization` header. */
  readonly authorization: string | undefined;
}

type Variable = (name: string) => string | undefined;

const DEFAULT_PROXY_PORT = 80;

/** Returns the proxy for an address, or undefined if no proxy applies or its scheme is not `http:`. */
export function proxyFor(address: string, variable: Variable): Proxy | undefined {
  const text = variable('grpc_proxy') ?? variable('https_proxy') ?? variable('http_proxy');
  if (text === undefined || isThisMachine(address) || isExempt(hostOf(address), variable)) return undefined;
  const url = parsedUrl(text.includes('://') ? text : `http://${text}`);
  if (url?.protocol !== 'http:') return undefined;
  const user = decodeURIComponent(url.username);
  const credentials = url.password === '' ? user : `${user}:${decodeURIComponent(url.password)}`;
  return {
    host: url.hostname.replace(/^\[|\]$/g, ''),
    port: url.port === '' ? DEFAULT_PROXY_PORT : Number(url.port),
    authorization:
      credentials === '' ? undefined : `Basic ${Buffer.from(credentials, 'utf8').toString('base64')}`,
  };
}

function parsedUrl(text: string): URL | undefined {
  return URL.canParse(text) ? new URL(text) : undefined;
}

function isThisMachine(address: string): boolean {
  const host = hostOf(address).toLowerCase();
  return isLoopback(address) || /(^|\.)localhost\.?$/.test(host) || host === '0.0.0.0' || host === '::';
}

function isExempt(host: string, variable: Variable): boolean {
  const list = variable('no_grpc_proxy') ?? variable('no_proxy') ?? variable('NO_PROXY') ?? '';
  return list
    .split(',')
    .map((entry) => entry.trim().toLowerCase())
    .some((entry) => entry !== '' && matches(host.toLowerCase(), entry));
}

/** Whether a host matches a `no_proxy` entry: `*`, an address, a network such as `10.0.0.0/8`, or a domain with all its hosts. */
function matches(host: string, entry: string): boolean {
  if (entry === '*') return true;
  if (isIP(host) !== 0) return isInNetwork(host, entry);
  const domain = entry.replace(/^\*?\./, '');
  return host === domain || host.endsWith(`.${domain}`);
}

function isInNetwork(ip: string, entry: string): boolean {
  const [network = '', bits] = entry.replace(/^\[|\]$/g, '').split('/');
  const family = isIP(network) === 6 ? 'ipv6' : 'ipv4';
  if (isIP(network) === 0) return false;
  const list = new BlockList();
  const prefix = bits === undefined ? NaN : Number(bits);
  if (Number.isInteger(prefix) && prefix >= 0 && prefix <= (family === 'ipv6' ? 128 : 32)) {
    list.addSubnet(network, prefix, family);
  } else if (bits === undefined) list.addAddress(network, family);
  return list.check(ip, isIP(ip) === 6 ? 'ipv6' : 'ipv4');
}

/**
 * Opens a tunnel to the target with HTTP CONNECT (RFC 9110, section 9.3.6).
 * @param connection the socket to the proxy
 * @param target `host:port`
 */
export function tunnelled(connection: Socket, proxy: Proxy, target: string): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const { authorization } = proxy;
    const connect = request({
      createConnection: () => connection,
      method: 'CONNECT',
      path: target,
      headers: {
        host: target,
        ...(authorization === undefined ? {} : { 'proxy-authorization': authorization }),
      },
    });
    connect.once('connect', ({ statusCode, statusMessage = '' }, socket: Socket, head: Buffer) => {
      if (statusCode === 200) {
        if (head.length > 0) socket.unshift(head);
        resolve(socket);
        return;
      }
      socket.destroy();
      reject(
        new Error(
          `The proxy ${proxy.host}:${proxy.port} does not connect to ${target}: ${statusCode} ${statusMessage}`,
        ),
      );
    });
    connect.once('response', ({ statusCode }) => {
      connection.destroy();
      reject(new Error(`The proxy ${proxy.host}:${proxy.port} does not connect to ${target}: ${statusCode}`));
    });
    connect.once('error', reject);
    connect.end();
  });
}
