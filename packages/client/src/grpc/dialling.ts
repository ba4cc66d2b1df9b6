/**
 * Connects to a gateway: through a proxy if there is one on the way, encrypted if asked to.
 *
 * Invariant: names are looked up for each connection anew, so a name that leads elsewhere after a fail-over is followed
 * with the next attempt.
 */
import { readFileSync } from 'node:fs';
import { connect, isIP, type LookupFunction, type Socket } from 'node:net';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';
import { messageOf } from '@grevy/protocol/message-of';
import { renewedTls } from '@grevy/runtime/renewed-tls';
import { pemOf } from '@grevy/runtime/text-file';
import type { TlsSettings } from '../client-settings.js';
import { DEFAULT_PORT, hostOf } from '../gateway-address.js';
import { ADDRESS_TIMEOUT_MS, CONNECT_TIMEOUT_MS, HANDSHAKE_TIMEOUT_MS } from '../limits.js';
import type { Http2Connection, Http2Framing } from './http2-connection.js';
import { tunnelled, type Proxy } from './proxy.js';

export interface Destination {
  /** `host:port` of the gateway. */
  readonly address: string;
  /** Undefined: not encrypted. */
  readonly tls: (() => ConnectionOptions) | undefined;
  readonly proxy: Proxy | undefined;
  /** Finds the addresses of a name; the system's way by default. */
  readonly lookup?: LookupFunction | undefined;
}

/** @throws Error that says what kept the connection from being made */
export async function dial(destination: Destination, framing: Http2Framing): Promise<Http2Connection> {
  const { address, tls, proxy, lookup } = destination;
  const host = hostOf(address);
  const next = proxy ?? { host, port: portOf(address) };
  const socket = await connected(next.host, next.port, lookup);
  let isLate = false;
  const timer = setTimeout(() => {
    isLate = true;
    socket.destroy();
  }, HANDSHAKE_TIMEOUT_MS);
  try {
    const way = proxy === undefined ? socket : await tunnelled(socket, proxy, address);
    return await framing(tls === undefined ? way : await encrypted(way, host, tls()));
  } catch (error) {
    socket.destroy();
    if (!isLate) throw error;
    throw new Error(`Connected, but received no HTTP/2 settings within ${HANDSHAKE_TIMEOUT_MS} ms`, {
      cause: error,
    });
  } finally {
    clearTimeout(timer);
  }
}

/** All addresses of the name are tried, one after the other. */
function connected(host: string, port: number, lookup: LookupFunction | undefined): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect({
      host,
      port,
      noDelay: true,
      autoSelectFamily: true,
      autoSelectFamilyAttemptTimeout: ADDRESS_TIMEOUT_MS,
      ...(lookup === undefined ? {} : { lookup }),
    });
    const timer = setTimeout(
      () => socket.destroy(new Error(`no response within ${CONNECT_TIMEOUT_MS} ms`)),
      CONNECT_TIMEOUT_MS,
    );
    socket.once('error', (error) => {
      clearTimeout(timer);
      reject(dialError(error, host, port));
    });
    socket.once('connect', () => {
      clearTimeout(timer);
      socket.removeAllListeners('error');
      // Whoever uses it next hears of errors by its end.
      socket.on('error', () => undefined);
      resolve(socket);
    });
  });
}

function encrypted(socket: Socket, host: string, options: ConnectionOptions): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const secured = connectTls({
      // The name that the certificate must have, and that is asked for; addresses are no names.
      ...(isIP(host) === 0 ? { servername: host } : {}),
      ...options,
      host,
      socket,
      ALPNProtocols: ['h2'],
    });
    secured.once('error', reject);
    secured.once('secureConnect', () => {
      secured.removeListener('error', reject);
      // A gateway that refuses the client's certificate says so now, which leaves the socket open.
      secured.on('error', (error: Error) => secured.destroy(error));
      resolve(secured);
    });
  });
}

/** @throws Error for what is no port */
function portOf(address: string): number {
  const text = /:([^:]*)$/.exec(address)?.[1] ?? '';
  if (text === '') return Number(DEFAULT_PORT);
  if (!/^\d+$/.test(text)) throw new Error(`Failed to parse DNS address dns:${address}`);
  return Number(text);
}

/** A name that leads nowhere is named; of several addresses, the last one's error is told. */
function dialError(error: Error, host: string, port: number): Error {
  if ('syscall' in error && error.syscall === 'getaddrinfo') {
    return new Error(`Name resolution failed for target dns:${host}:${port}`, { cause: error });
  }
  const last: unknown = error instanceof AggregateError ? error.errors.at(-1) : undefined;
  return last instanceof Error ? last : error;
}

/** @throws Error for a file that cannot be read, or holds no certificate */
export function tlsOptions(tls: TlsSettings): () => ConnectionOptions {
  return renewedTls(() => readTlsOptions(tls));
}

function readTlsOptions(tls: TlsSettings): ConnectionOptions {
  const ca = readPem('CA certificate', tls.caCertificateFile);
  if (ca !== undefined && !ca.includes('-----BEGIN CERTIFICATE-----')) {
    throw new Error(`expected to find CA certificates, but there are none in '${tls.caCertificateFile}'`);
  }
  const key = readPem('client key', tls.clientKeyFile);
  const cert = readPem('client certificate', tls.clientCertificateFile);
  return {
    minVersion: 'TLSv1.2',
    ...(ca === undefined ? {} : { ca }),
    ...(key === undefined ? {} : { key }),
    ...(cert === undefined ? {} : { cert }),
    ...(tls.authority === undefined ? {} : { servername: tls.authority }),
  };
}

/** Without the file's name the error of a missing file says little. */
function readPem(what: string, file: string | undefined): Buffer | undefined {
  if (file === undefined) return undefined;
  try {
    return pemOf(readFileSync(file));
  } catch (cause) {
    const isMissing = cause instanceof Error && 'code' in cause && cause.code === 'ENOENT';
    throw new Error(
      isMissing
        ? `expected to find ${what} but no such file at '${file}': file not found`
        : `expected to read ${what} at '${file}': ${messageOf(cause)}`,
      { cause },
    );
  }
}
