/** Counts suspended instances, which both the statistics and the default instance list leave out. */
import type { SearchPage } from '@grevy/api';
import { post } from '../server/request.js';
import { type Concerns, useQuery } from '../server/use-query.js';

export const SUSPENDED_FILTER = 'state:suspended';

/**
 * Returns the number of suspended instances that match a filter.
 * @param within a process instance filter; if it is undefined, no request is sent
 */
export function useSuspendedCount(within: object | undefined, concerns?: Concerns): number {
  const search = { filter: { ...within, state: 'SUSPENDED' }, page: { limit: 1 } };
  const { value } = useQuery(
    within && JSON.stringify(search),
    (signal) => post<SearchPage<unknown>>('/process-instances/search', search, signal),
    concerns,
  );
  return value?.page.totalItems ?? 0;
}
