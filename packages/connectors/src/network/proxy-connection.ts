/** Connections to an HTTP proxy, and tunnels through it (RFC 9110 §9.3.6). */
import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { messageOf } from '@grevy/protocol/message-of';
import { MAX_CONNECT_TIMEOUT_MS } from '../limits.js';
import { type Endpoint, formatEndpoint } from './host-pattern.js';
import type { HttpProxy } from './proxies.js';

/** The operator has named the proxy, so the address policy does not apply to the proxy itself. */
export async function connectToProxy(proxy: HttpProxy): Promise<Socket> {
  const { host, port, usesTls } = proxy;
  const socket = usesTls
    ? connectTls({ host, port, ...(isIP(host) === 0 && { servername: host }) })
    : connect({ host, port });
  try {
    await once(socket, usesTls ? 'secureConnect' : 'connect', {
      signal: AbortSignal.timeout(MAX_CONNECT_TIMEOUT_MS),
    });
    return socket.setNoDelay(true);
  } catch (error) {
    socket.destroy();
    throw new Error(`the proxy ${formatEndpoint(proxy)} cannot be reached: ${messageOf(error)}`, {
      cause: error,
    });
  }
}

/** @param host the name or the address under which the proxy is asked for the target */
export async function openTunnel(proxy: HttpProxy, target: Endpoint, host: string): Promise<Socket> {
  const socket = await connectToProxy(proxy);
  const authority = formatEndpoint({ host, port: target.port });
  const asking = request({
    method: 'CONNECT',
    path: authority,
    headers: { Host: authority, ...proxy.headers },
    createConnection: () => socket,
  }).end();
  try {
    const signal = AbortSignal.timeout(MAX_CONNECT_TIMEOUT_MS);
    const [{ statusCode = 0 }] = (await once(asking, 'connect', { signal })) as [IncomingMessage];
    if (statusCode >= 200 && statusCode < 300) return socket;
    const advice = host === target.host || statusCode === 407 ? '' : ` ${adviceToList(target)}`;
    throw new Error(
      `the proxy ${formatEndpoint(proxy)} responded with status ${statusCode} to the request for ${authority}.${advice}`,
    );
  } catch (error) {
    asking.on('error', () => undefined);
    socket.destroy();
    throw error;
  }
}

export function adviceToList({ host }: Endpoint): string {
  return `To have the proxy resolve the name, start the connectors with --allow ${host}.`;
}
