/**
 * Reads and changes identity data. The server sends no events when this data changes, so the page reloads it after each of its
 * own changes and when the window regains the focus.
 */
import type { ListedPeople, PeopleRequest, SearchPage, SecuritySettings } from '@grevy/api';
import {
  type ContainerType,
  type Identity,
  IDENTITY_KINDS,
  type IdentityItem,
  idOf,
  PEOPLE_SEARCH_PATH,
  searchPathOf,
  SECURITY_PATH,
} from '@grevy/api/identity';
import { useEffect } from 'preact/hooks';
import { SharedValue } from '../parts/shared-value.js';
import { get, post, send } from '../server/request.js';
import { never, type QueryState, useQuery } from '../server/use-query.js';

const PAGE_ITEMS = 10_000;

const changes = new SharedValue(0);
const noteChange = () => void (changes.value += 1);
addEventListener('focus', noteChange);

export function useIdentityData<Value>(
  query: string | undefined,
  ask: (signal: AbortSignal) => Promise<Value>,
): QueryState<Value> {
  const state = useQuery(query, ask, never);
  useEffect(() => (query === undefined ? undefined : changes.onChange(state.reload)), [query]);
  return state;
}

export function useSecurity(): QueryState<SecuritySettings> {
  return useIdentityData(SECURITY_PATH, (signal) => get(SECURITY_PATH, signal));
}

/**
 * Fetches all pages of a search. The server matches most fields only by their whole value, so the admin page loads everything and
 * filters in the browser.
 */
export async function searchAll<Item>(
  path: string,
  signal: AbortSignal,
  filter: object = {},
  after?: string,
): Promise<readonly Item[]> {
  const { items, page } = await post<SearchPage<Item>>(
    path,
    { filter, page: { limit: PAGE_ITEMS, after } },
    signal,
  );
  if (items.length < PAGE_ITEMS || page.endCursor === null) return items;
  return [...items, ...(await searchAll<Item>(path, signal, filter, page.endCursor))];
}

export function searchPeople(request: Partial<PeopleRequest>, signal?: AbortSignal): Promise<ListedPeople> {
  return post(PEOPLE_SEARCH_PATH, request, signal);
}

export async function membersOf(container: Identity<ContainerType>, signal: AbortSignal) {
  const ofEachType = IDENTITY_KINDS[container.type].memberTypes.map(async (type) => {
    const items = await searchAll<IdentityItem>(searchPathOf(type, container), signal);
    return items.map((item) => ({ type, id: idOf(type, item) }));
  });
  return (await Promise.all(ofEachType)).flat();
}

export async function change(method: 'POST' | 'PUT' | 'DELETE', path: string, body?: object): Promise<void> {
  // The data is reloaded after a rejection too, because the rejection may mean that somebody else has changed it.
  await send(method, path, body).finally(noteChange);
}
