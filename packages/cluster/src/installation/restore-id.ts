/**
 * A restored installation has its own route passwords, which are derived from the ID of its restore (ADR 76). The ID is not
 * secret, and a process without data needs it before it can log in, so each `nats-server` publishes it in its greeting.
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

/** Returns the route's user name, which includes the restore ID. A server logs the user of each route that it refuses. */
export function routeUser(restoreId: string | undefined): string {
  return restoreId === undefined ? 'grevy' : `grevy-${restoreId}`;
}

export function refusedRestoreIds(serverLog: string): readonly (string | undefined)[] {
  return [...serverLog.matchAll(IN_REFUSED_LOGIN)].map(([, restoreId]) => restoreId);
}
