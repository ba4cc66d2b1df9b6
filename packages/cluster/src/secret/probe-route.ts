/**
 * Finds out which password the `nats-server` at an address accepts. It logs in to the route port and leaves before it introduces
 * itself, so no route is formed. Protocol: https://docs.nats.io/reference/reference-protocols/nats-server-protocol
 */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { Runtime } from '@grevy/protocol';
import type { MemberSettings } from '../cluster-settings.js';
import { routeUser } from '../installation/restore-id.js';
import { NATS_SERVER_LIMITS, REMOTE_CONNECT_TIMEOUT_MS } from '../limits.js';

export interface ProbedServer {
  /** The ID of the NATS server, which changes each time that the server starts. */
  readonly serverId: string;
  readonly password: string;
}

type ProbeSettings = Pick<MemberSettings, 'clusterName' | 'tls' | 'restoreId'>;

/**
 * Returns the ID of the server at an address, and the password that it accepts. Returns undefined if the server cannot be reached
 * or accepts none of the passwords.
 */
export async function probeRoute(
  address: string,
  passwords: readonly string[],
  settings: ProbeSettings,
  runtime: Runtime,
): Promise<ProbedServer | undefined> {
  try {
    for (const password of passwords) {
      const serverId = await logIn(address, password, settings, runtime);
      if (serverId !== undefined) return { serverId, password };
    }
  } catch {
    // The error is ignored, because the next round of the rotation probes again.
  }
  return undefined;
}

/**
 * Tries to log in to a server's route port with one password.
 * @returns the ID of the server, or undefined if the server rejects the password
 * @throws if the server does not respond
 */
async function logIn(
  address: string,
  password: string,
  settings: ProbeSettings,
  runtime: Runtime,
): Promise<string | undefined> {
  const socket = openRouteSocket(address, settings);
  const timer = runtime.after(REMOTE_CONNECT_TIMEOUT_MS, () => socket.destroy());
  try {
    const name = `probe-${randomUUID()}`;
    const user = routeUser(settings.restoreId);
    const login = { user, pass: password, name, cluster: settings.clusterName, verbose: false };
    socket.write(`CONNECT ${JSON.stringify(login)}\r\nPING\r\n`);
    let response = '';
    for await (const chunk of socket) {
      response += String(chunk);
      if (/^-ERR/m.test(response)) return undefined;
      if (/^PONG/m.test(response)) return /"server_id": ?"(\w+)"/.exec(response)?.[1];
      if (response.length > NATS_SERVER_LIMITS.controlLineBytes) break;
    }
    throw new Error(`${address} does not respond as a nats-server.`);
  } finally {
    timer.cancel();
    socket.destroy();
  }
}

export function targetOf(address: string): { readonly host: string; readonly port: number } {
  const url = new URL(`nats://${address}`);
  return { host: url.hostname.replace(/^\[|\]$/g, ''), port: Number(url.port) };
}

/**
 * Opens a socket to a server's route port. With TLS, the handshake comes before the server's greeting.
 * @param ip the address to connect to if the host has several
 */
export function openRouteSocket(address: string, { tls }: ProbeSettings, ip?: string): Socket {
  const { host, port } = targetOf(address);
  const target = { host: ip ?? host, port };
  if (tls === undefined) return connect(target);
  const cert = readFileSync(tls.certificateChainPath);
  const key = readFileSync(tls.privateKeyPath);
  // The probe trusts what the server trusts: see `tlsOf` in server-configuration.ts.
  const ca = readFileSync(tls.caPath ?? tls.certificateChainPath);
  const named = ip !== undefined && isIP(host) === 0 && { servername: host };
  return connectTls({ ...target, ...named, cert, key, ca, rejectUnauthorized: tls.checksHostNames });
}
