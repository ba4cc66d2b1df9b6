/**
 * A restored installation has route passwords of its own, which are derived from the ID of its restore (ADR 76). The ID is no secret,
 * and a process without data needs it before it can log in, so each `nats-server` shows it where no login is needed.
 */

const UUID = '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}';
const UNFINISHED_PREFIX = 'unfinished-';
const IN_CLIENT_URL = new RegExp(`^(${UUID}|${UNFINISHED_PREFIX}[\\w-]{1,64})\\.restore\\.invalid:\\d+$`);
const IN_REFUSED_LOGIN = new RegExp(`authentication error - User "grevy-(${UUID})"`, 'g');

/** The brokers of a restore agree on its ID in the new cluster, so until then they share one that follows from their command. */
export function unfinishedRestoreId(command: string): string {
  return UNFINISHED_PREFIX + command;
}

export function isUnfinished(restoreId: string | undefined): boolean {
  return restoreId?.startsWith(UNFINISHED_PREFIX) === true;
}

/** The greeting on the route port has the URL that a server advertises to clients. No client of Grevy dials that URL. */
export function clientUrlWith(restoreId: string, port: number): string {
  return `${restoreId}.restore.invalid:${port}`;
}

export function restoreIdInClientUrl(url: unknown): string | undefined {
  return typeof url === 'string' ? IN_CLIENT_URL.exec(url)?.[1] : undefined;
}

/** A server logs the user of each route that it refuses. */
export function routeUser(restoreId: string | undefined): string {
  return restoreId === undefined ? 'grevy' : `grevy-${restoreId}`;
}

export function refusedRestoreIds(serverLog: string): readonly (string | undefined)[] {
  return [...serverLog.matchAll(IN_REFUSED_LOGIN)].map(([, restoreId]) => restoreId);
}
