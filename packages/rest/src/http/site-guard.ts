/**
 * Blocks requests from web pages of other sites. Without sign-in, anybody who can reach the port may do everything. Any page in a
 * browser on this machine can reach the port, either directly or through a host name that the attacker points to this machine
 * (DNS rebinding).
 */
import type { IncomingHttpHeaders } from 'node:http';
import { hostNameOf, isFromOtherOrigin, isOwnHostName, isPrivateName } from '@grevy/runtime';
import { forbidden, type Problem } from '../problem.js';
import type { PublicAddress, PublicAddressSettings } from './public-address.js';

export interface SiteGuardSettings {
  /** Whether callers must authenticate, in which case any host name is accepted. */
  readonly hasSignIn: boolean;
  /** Names under which clients reach the server, besides localhost. */
  readonly hostNames: readonly string[];
  /** Whether the names of services in Compose and Kubernetes are accepted too. */
  readonly acceptsPrivateNames?: boolean;
}

/** Returns the problem with which a request is rejected for its host name, or undefined if the name is accepted. */
export function refusalOfHost(
  { host }: IncomingHttpHeaders,
  { origin }: PublicAddress,
  settings: SiteGuardSettings & PublicAddressSettings,
): Problem | undefined {
  if (settings.hasSignIn) return undefined;
  // The public origin is checked too, because a proxy that replaces `Host` would hide the name that the browser has used.
  return refusalOfName(host, settings) ?? refusalOfName(origin.slice(origin.indexOf('//') + 2), settings);
}

function refusalOfName(
  host: string | undefined,
  { hostNames, acceptsPrivateNames = false, serverAddress }: SiteGuardSettings & PublicAddressSettings,
): Problem | undefined {
  const name = hostNameOf(host);
  if (name !== undefined && isOwnHostName(name, hostNames)) return undefined;
  if (serverAddress !== undefined && name === new URL(serverAddress).hostname) return undefined;
  if (name !== undefined && acceptsPrivateNames && isPrivateName(name)) return undefined;
  return forbidden(
    `This server has no sign-in, so it answers only under localhost, addresses and configured host names, but was ` +
      `asked as '${host ?? ''}'. Add the name to the setting grevy.rest.hostNames.`,
  );
}

/** Returns the problem with which a change from a page of another origin is rejected, or undefined if the origin is accepted. */
export function refusalOfOrigin(headers: IncomingHttpHeaders, address: PublicAddress): Problem | undefined {
  if (headers.origin === address.origin || !isFromOtherOrigin(headers)) return undefined;
  const origin = headers.origin ?? headers['sec-fetch-site'] ?? '';
  return forbidden(
    `A page of another origin (${origin}) may not change anything here. If it is this server behind a proxy, ` +
      'set grevy.monitor.signIn.serverAddress.',
  );
}
