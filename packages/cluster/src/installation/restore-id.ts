/**
 * A cluster that was restored from a backup has its own passwords for NATS routes, which are derived from the ID of the restore
 * (ADR 76). A process without data needs that ID before it can log in. The ID is not secret, so each `nats-server` publishes it
 * in the greeting that it sends on a new connection.
 */

const UUID = '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}';
const UNFINISHED_PREFIX = 'unfinished-';
const IN_CLIENT_URL = new RegExp(`^(${UUID}|${UNFINISHED_PREFIX}[\\w-]{1,64})\\.restore\\.invalid:\\d+$`);
const IN_REFUSED_LOGIN = new RegExp(`authentication error - User "grevy-(${UUID})"`, 'g');

/**
 * Returns a provisional restore ID that is derived from the restore command. The brokers use it until they have agreed on the
 * real ID in the new cluster.
 */
export function unfinishedRestoreId(command: string): string {
  return UNFINISHED_PREFIX + command;
}

export function isUnfinished(restoreId: string | undefined): boolean {
  return restoreId?.startsWith(UNFINISHED_PREFIX) === true;
}

/**
 * Encodes the restore ID in the client URL that a server advertises, which appears in the greeting on the route port. Grevy never
 * dials that URL.
 */
export function clientUrlWith(restoreId: string, port: number): string {
  return `${restoreId}.restore.invalid:${port}`;
}

export function restoreIdInClientUrl(url: unknown): string | undefined {
  return typeof url === 'string' ? IN_CLIENT_URL.exec(url)?.[1] : undefined;
}

/**
 * Returns the user name with which a NATS route logs in. It includes the restore ID, so that a server's log shows the restore ID
 * of each route that the server refuses.
 */
export function routeUser(restoreId: string | undefined): string {
  return restoreId === undefined ? 'grevy' : `grevy-${restoreId}`;
}

export function refusedRestoreIds(serverLog: string): readonly (string | undefined)[] {
  return [...serverLog.matchAll(IN_REFUSED_LOGIN)].map(([, restoreId]) => restoreId);
}
