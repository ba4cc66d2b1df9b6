/** The passwords of the routes between `nats-server`s. They are derived from the cluster secret. */
import { hkdfSync } from 'node:crypto';

export interface DialledRoute {
  readonly password: string;
  /**
   * A counter that is incremented to make the NATS server close this route, its connection to another server, and open it again.
   */
  readonly redials: number;
}

export interface RoutePasswords {
  /**
   * The only password that this NATS server accepts from other servers. It also uses this password to connect to them, except on
   * the routes in `dialled`.
   */
  readonly accepted: string;
  /** The routes with their own password, by `host:port`. An address that is not a contact point becomes an additional route. */
  readonly dialled: ReadonlyMap<string, DialledRoute>;
}

/**
 * Derives the password for the routes between the NATS servers. Without a secret, it gives no security. It then only keeps apart
 * clusters with different names, and a restored cluster from its original.
 */
export function routePassword(clusterName: string, secret: string | undefined, restoreId?: string): string {
  const purpose = restoreId === undefined ? 'routes' : `routes of ${restoreId}`;
  const bytes = hkdfSync('sha256', secret ?? `open:${clusterName}`, 'grevy', purpose, 24);
  return Buffer.from(bytes).toString('base64url');
}

export function onlyPassword(password: string): RoutePasswords {
  return { accepted: password, dialled: new Map() };
}
