/**
 * Connects to a gateway, optionally through a proxy and with TLS.
 *
 * Invariant: the host name is resolved for each connection, so the next attempt follows a DNS change after a failover.
 */
import { readFileSync } from 'node:fs';
import { connect, isIP, type LookupFunction, type Socket } from 'node:net';
import { connect as connectTls, type ConnectionOptions } from 'node:tls';
import { messageOf } from '@grevy/protocol/message-of';
import { renewedTls } from '@grevy/runtime/renewed-tls';
import { pemOf } from '@grevy/runtime/pem';
import type { TlsSettings } from '../client-settings.js';
import { DEFAULT_PORT, hostOf } from '../gateway-address.js';
import { ADDRESS_TIMEOUT_MS, CONNECT_TIMEOUT_MS, HANDSHAKE_TIMEOUT_MS } from '../limits.js';
import type { Http2Connection, Http2Framing } from './http2-connection.js';
import { tunnelled, type Proxy } from './proxy.js';

export interface Destination {
  /** `host:port` of the gateway. */
  readonly address: string;
  /** Returns the TLS options. It is undefined for a plaintext connection. */
  readonly tls: (() => ConnectionOptions) | undefined;
  readonly proxy: Proxy | undefined;
  /** Resolves a host name. The default is the system's resolver. */
  readonly lookup?: LookupFunction | undefined;
}

/**
 * Opens an HTTP/2 connection to a gateway.
 * @throws Error with the reason if the connection fails
 */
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

/** Opens a TCP connection, trying each address of the host in turn. */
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
      // Errors are ignored here, because the socket's next user notices them when the socket closes.
      socket.on('error', () => undefined);
      resolve(socket);
    });
  });
}

function encrypted(socket: Socket, host: string, options: ConnectionOptions): Promise<Socket> {
  const { servername: name = host, ...others } = options;
  return new Promise((resolve, reject) => {
    const secured = connectTls({
      // The name is sent for SNI and checked against the certificate. SNI does not allow IP addresses.
      ...(isIP(name) === 0 ? { servername: name, host } : { host: name }),
      ...others,
      socket,
      ALPNProtocols: ['h2'],
    });
    secured.once('error', reject);
    secured.once('secureConnect', () => {
      secured.removeListener('error', reject);
      // A gateway rejects a client certificate only after the handshake, and that error does not close the socket.
      secured.on('error', (error: Error) => secured.destroy(error));
      resolve(secured);
    });
  });
}

/**
 * Returns the port of an address, or the default port if it has none.
 * @throws Error if the port is not a number
 */
function portOf(address: string): number {
  const text = /:([^:]*)$/.exec(address)?.[1] ?? '';
  if (text === '') return Number(DEFAULT_PORT);
  if (!/^\d+$/.test(text)) throw new Error(`Failed to parse DNS address dns:${address}`);
  return Number(text);
}

/** Returns the error to report: a failed DNS lookup names the host, and if several addresses failed, the last error is used. */
function dialError(error: Error, host: string, port: number): Error {
  if ('syscall' in error && error.syscall === 'getaddrinfo') {
    return new Error(`Name resolution failed for target dns:${host}:${port}`, { cause: error });
  }
  const last: unknown = error instanceof AggregateError ? error.errors.at(-1) : undefined;
  return last instanceof Error ? last : error;
}

/**
 * Returns a function that gives the TLS options for a new connection, with the certificates from the configured files.
 * @throws Error for a file that cannot be read, or holds no certificate
 */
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

/** Reads a PEM file. Errors name the file, because they would otherwise be hard to trace. */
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
