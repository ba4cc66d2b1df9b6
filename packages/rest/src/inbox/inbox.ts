/** Reads an inbox. It consists of ordinary searches, so tenants, masking and the merging of brokers apply as they do there. */
import type { Filter, Inbox, InboxCount, InboxRequest, InboxView } from '@grevy/api';
import { MAX_INBOX_COUNT } from '../limits.js';
import { type Search, type SearchCases, type TaskWithCase, textFilter, withCases } from './cases.js';
import { indexedOrderOf, tasksInOrder } from './order.js';
import { conditionsOf, viewFilters } from './views.js';
import { allOf } from '../conditions.js';

export async function readInbox(
  request: InboxRequest & { readonly searchDepth: number | undefined },
  now: string,
  search: Search,
  searchCases: SearchCases,
): Promise<Omit<Inbox, 'items'> & { readonly items: readonly TaskWithCase[] }> {
  const { view, from, limit, searchDepth: maxSearched } = request;
  const views = viewFilters(request, now);
  const count = async (counted: InboxView, filter = views[counted]): Promise<InboxCount> => {
    const page = await search('user-tasks', filter, 1, indexedOrderOf(counted), MAX_INBOX_COUNT);
    return { totalItems: page.totalItems, hasMoreTotalItems: page.hasMoreTotalItems };
  };
  // One extra task is read to find out whether there are more.
  const list = async (filter: Filter) =>
    withCases(await tasksInOrder({ ...request, limit: limit + 1 }, filter, now, search), searchCases);
  const filtered = allOf(views[view], ...conditionsOf(request.filter, now));
  const text = request.search.trim();
  const matching =
    text === ''
      ? undefined
      : await textFilter(text, { filter: filtered, sort: indexedOrderOf(view), maxSearched }, searchCases);
  const searched = matching === undefined ? filtered : allOf(filtered, matching.filter);
  const [found, mine, groups, later] = await Promise.all([
    list(searched),
    count('mine'),
    count('groups'),
    count('later'),
  ]);
  const hasMore = found.length > limit;
  const isLastPage = !hasMore && (found.length > 0 || from === 0);
  return {
    items: found.slice(0, limit),
    hasMore,
    isSearchComplete: matching?.isComplete ?? true,
    total: isLastPage
      ? { totalItems: from + found.length, hasMoreTotalItems: false }
      : await count(view, searched),
    counts: { mine, groups, later },
  };
}
