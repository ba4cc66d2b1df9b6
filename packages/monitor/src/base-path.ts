/** The URL prefix before the server's own paths. It is empty, the server's context path, or a prefix that a proxy strips. */

/** The prefix, derived from this script's URL: every script of the web pages is served from `PREFIX/operate/files/`. */
export const BASE_PATH = new URL('../..', import.meta.url).pathname.slice(0, -1);

/** Removes the base path from a path that the browser shows. */
export const withoutBasePath = (path: string) => path.slice(BASE_PATH.length);
