/** The path and the query that a request asks for. */
import type { IncomingMessage } from 'node:http';
import { notFound } from '../problem.js';
import type { PublicAddressSettings } from './public-address.js';

export type Location = Readonly<Pick<URL, 'pathname' | 'search' | 'searchParams'>>;

/** Matches a path that the URL parser would neither normalize nor encode. Nearly all commands have such a path. */
const PLAIN_PATH = /^\/[\w/-]*$/;
const NO_QUERY = new URLSearchParams();

export function locationOf({ url }: IncomingMessage): Location {
  return parsed(url?.startsWith('/') === true ? url : '/');
}

/**
 * Removes the context path from a location.
 * @throws Problem if the path does not begin with the context path
 */
export function withoutContextPath(
  location: Location,
  { contextPath = '' }: PublicAddressSettings,
): Location {
  if (contextPath === '') return location;
  const { pathname, search } = location;
  if (`${pathname}/`.startsWith(`${contextPath}/`))
    return parsed(pathname.slice(contextPath.length) + search);
  throw notFound(
    `There is nothing at ${pathname}. All paths of this server begin with ${contextPath} (server.servlet.context-path).`,
  );
}

function parsed(target: string): Location {
  if (PLAIN_PATH.test(target)) return { pathname: target, search: '', searchParams: NO_QUERY };
  try {
    return new URL(`http://grevy${target}`);
  } catch {
    return new URL('http://grevy/');
  }
}
