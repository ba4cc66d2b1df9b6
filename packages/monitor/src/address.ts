/**
 * Routing for the web pages. The URL holds the whole view, so every view can be shared. URLs have the form that other tools link
 * to: `/operate/processes?process=ID&version=N`, `/operate/processes/KEY`, `/operate/decisions?name=ID&version=N`.
 */
import { BASE_PATH, withoutBasePath } from './base-path.js';
import { SharedValue, useSharedValue } from './parts/shared-value.js';

export const ROOT = `${BASE_PATH}/operate`;

const PAGE = withoutBasePath(location.pathname).split('/')[1] ?? '';
/** The root path of the open web page, which is the monitor, the task list or the admin page. */
export const OWN_ROOT = `${BASE_PATH}/${PAGE}`;
/**
 * The request header that names this web page. It makes the server require a sign-in even if the API is open, and check that the
 * user may open the page.
 */
export const PAGE_HEADERS = { 'grevy-page': PAGE };

export interface Address {
  /** The path segments below the page's root, such as `['processes', '2251799813685251']`. */
  readonly path: readonly string[];
  readonly query: URLSearchParams;
}

const address = new SharedValue(current());
addEventListener('popstate', () => (address.value = current()));

function current(): Address {
  const path = location.pathname.slice(OWN_ROOT.length).split('/').filter(Boolean).map(decoded);
  return { path, query: new URLSearchParams(location.search) };
}

/** A segment with a broken escape stays as it is, so that the page can say that nothing has this name. */
function decoded(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}

export function useAddress(): Address {
  return useSharedValue(address);
}

/** Calls the listener whenever the URL's path changes. A change of the query string alone does not call it. */
export function onLeave(listener: () => void): void {
  let page = location.pathname;
  address.onChange(() => {
    if (location.pathname !== page) listener();
    page = location.pathname;
  });
}

export function go(to: string): void {
  history.pushState(null, '', to);
  address.value = current();
}

/** Navigates like `go`, but replaces the current entry of the browser history, so the Back button skips that entry. */
export function redirect(to: string): void {
  history.replaceState(null, '', to);
  address.value = current();
}

/** Changes parameters of the URL's query string. An empty value removes its parameter. */
export function setQuery(changes: Readonly<Record<string, string>>, navigate = go): void {
  const query = new URLSearchParams(location.search);
  for (const [name, value] of Object.entries(changes)) {
    if (value === '') query.delete(name);
    else query.set(name, value);
  }
  navigate(withQuery(location.pathname, query));
}

/** Handles clicks on internal links by client-side navigation, so that the browser does not reload the page. */
export function followLinks(): void {
  document.addEventListener('click', (event) => {
    if (event.defaultPrevented || event.button !== 0 || event.ctrlKey || event.metaKey || event.shiftKey)
      return;
    const link = event.target instanceof Element ? event.target.closest('a') : null;
    if (link === null || link.target !== '' || link.origin !== location.origin) return;
    if (!link.pathname.startsWith(OWN_ROOT) || 'outside' in link.dataset) return;
    event.preventDefault();
    go(link.pathname + link.search);
  });
}

export function withQuery(path: string, query: URLSearchParams): string {
  const text = query.toString();
  return text === '' ? path : `${path}?${text}`;
}

const to = (path: string, query: Readonly<Record<string, string | undefined>> = {}) =>
  withQuery(
    ROOT + path,
    new URLSearchParams(
      Object.entries(query).filter((entry): entry is [string, string] => (entry[1] ?? '') !== ''),
    ),
  );

export const HOME = ROOT;
export const toInstances = (filter = '') => to('/processes', { q: filter });
export const DEFAULT_TENANT = '<default>';
/** Returns the URL of a process's page. If no version is given, the page shows all versions. */
export const toProcess = (process: string, filter = '', version?: number, tenant = DEFAULT_TENANT) =>
  to('/processes', {
    process,
    version: version?.toString(),
    tenant: tenant === DEFAULT_TENANT ? '' : tenant,
    q: filter,
  });
export const toPerformance = (process: string, version?: number, tenant = DEFAULT_TENANT) =>
  to('/performance', {
    process,
    version: version?.toString(),
    tenant: tenant === DEFAULT_TENANT ? '' : tenant,
  });
export const toInstance = (
  key: string,
  query: { element?: string; do?: string; incident?: string | undefined; play?: string } = {},
) => to(`/processes/${encodeURIComponent(key)}`, query);
export const toDecisions = () => to('/decisions');
export const toDecisionDefinition = (id: string, tenant = DEFAULT_TENANT) =>
  to('/decisions', { name: id, tenant: tenant === DEFAULT_TENANT ? '' : tenant });
export const toDecision = (key: string) => to(`/decisions/${encodeURIComponent(key)}`);
export const toMessages = (query: { name?: string; key?: string } = {}) => to('/messages', query);
export const toJobTypes = (type?: string) => to('/jobs', { type });
export const toOperations = () => to('/operations');
export const toOperation = (key: string) => to(`/operations/${encodeURIComponent(key)}`);
export const toConnectors = () => to('/connectors');
export const toCluster = () => to('/cluster');
/**
 * The path at which the server redirects the browser to the identity provider. After the sign-in, the browser returns to the page
 * that was open.
 */
export const SIGN_IN_PAGE = 'sign-in';
export function toSignIn(account?: 'other'): string {
  const query = new URLSearchParams(location.search);
  query.delete('sign-in');
  return to(`/${SIGN_IN_PAGE}`, { to: withQuery(withoutBasePath(location.pathname), query), account });
}
