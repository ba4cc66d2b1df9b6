/**
 * Reads the INFO message (greeting) that the NATS servers at the contact points send before a login. This does not join them into
 * a cluster.
 */
import { lookup } from 'node:dns/promises';
import type { Runtime } from '@grevy/protocol';
import { withTimeout } from '@grevy/runtime';
import type { MemberSettings } from '../cluster-settings.js';
import { isObject } from '../jetstream/jetstream-api.js';
import { GREETING_BYTES, REMOTE_CONNECT_TIMEOUT_MS } from '../limits.js';
import { contactPointsOf } from '../nats/server-configuration.js';
import { openRouteSocket, targetOf } from '../secret/probe-route.js';
import { restoreIdInClientUrl } from './restore-id.js';

export interface Greeting {
  readonly contactPoint: string;
  readonly serverName: string;
  readonly restoreId: string | undefined;
}

/**
 * Reads the greeting of each server that the contact points resolve to. Servers that do not respond in time, or have another
 * cluster name, are omitted.
 */
export async function readGreetings(
  settings: MemberSettings,
  runtime: Runtime,
): Promise<readonly Greeting[]> {
  const greetings: Greeting[] = [];
  const ended = new AbortController();
  const readAll = async (contactPoint: string): Promise<void> => {
    const addresses = await lookup(targetOf(contactPoint).host, { all: true });
    const read = async (ip: string): Promise<void> => {
      const info = await readInfo(contactPoint, ip, settings, ended.signal);
      if (!isObject(info) || info['cluster'] !== settings.clusterName) return;
      const { server_name: name, connect_urls: urls } = info;
      const restoreId = restoreIdInClientUrl(Array.isArray(urls) ? urls[0] : undefined);
      greetings.push({ contactPoint, serverName: String(name), restoreId });
    };
    await Promise.allSettled(addresses.map(({ address }) => read(address)));
  };
  await withTimeout(
    Promise.allSettled(contactPointsOf(settings).map(readAll)),
    runtime,
    REMOTE_CONNECT_TIMEOUT_MS,
  );
  ended.abort();
  return [...greetings];
}

async function readInfo(
  contactPoint: string,
  ip: string,
  settings: MemberSettings,
  ended: AbortSignal,
): Promise<unknown> {
  ended.throwIfAborted();
  const socket = openRouteSocket(contactPoint, settings, ip);
  ended.addEventListener('abort', () => socket.destroy());
  let text = '';
  // Leaving the loop closes the socket.
  for await (const chunk of socket) {
    text += String(chunk);
    const json = /^INFO (.*)\r\n/.exec(text)?.[1];
    if (json !== undefined) return JSON.parse(json);
    if (text.length > GREETING_BYTES) break;
  }
  return undefined;
}
