/** Connections to an HTTP proxy, and tunnels through it (RFC 9110 §9.3.6). */
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { messageOf } from '@grevy/protocol/message-of';
import { PROXY_TIMEOUT_MS } from '../limits.js';
import { type Endpoint, formatEndpoint } from './host-pattern.js';
import type { HttpProxy } from './proxies.js';

/**
 * Connects to a proxy, and optionally opens a tunnel. No guard applies to the proxy itself, because the operator configured it.
 * @param target the other end of the tunnel, or undefined for a connection whose requests the proxy forwards
 */
export async function connectThroughProxy(
  proxy: HttpProxy,
  target: (Endpoint & { readonly advice?: string }) | undefined,
  abandoned: AbortSignal | undefined,
): Promise<Socket> {
  abandoned?.throwIfAborted();
  const { host, port, usesTls } = proxy;
  const name = `the proxy ${formatEndpoint(proxy)}`;
  const socket = usesTls
    ? connectTls({ host, port, ...(isIP(host) === 0 && { servername: host }) })
    : connect({ host, port });
  const giveUp = (): void => void socket.destroy(new Error(`no response within ${PROXY_TIMEOUT_MS} ms`));
  const timer = setTimeout(giveUp, PROXY_TIMEOUT_MS);
  abandoned?.addEventListener('abort', giveUp);
  let status: number;
  try {
    await once(socket.setNoDelay(true), usesTls ? 'secureConnect' : 'connect');
    if (target === undefined) return socket;
    status = await requestTunnel(socket, proxy, formatEndpoint(target));
  } catch (error) {
    socket.destroy();
    throw new Error(`${name} cannot be reached: ${messageOf(error)}`, { cause: error });
  } finally {
    clearTimeout(timer);
    abandoned?.removeEventListener('abort', giveUp);
  }
  if (status >= 200 && status < 300) return socket;
  socket.destroy();
  const advice = target.advice === undefined || status === 407 ? '' : `. ${target.advice}`;
  throw new Error(
    `${name} responded with status ${status} to the request for ${formatEndpoint(target)}${advice}`,
  );
}

/** Sends a CONNECT request to the proxy, and returns the status of its response. */
async function requestTunnel(socket: Socket, { headers }: HttpProxy, authority: string): Promise<number> {
  const sent = request({
    method: 'CONNECT',
    path: authority,
    headers: { Host: authority, ...headers },
    createConnection: () => socket,
  });
  sent.on('error', () => undefined).end();
  const [{ statusCode = 0 }] = (await once(sent, 'connect')) as [IncomingMessage];
  return statusCode;
}
