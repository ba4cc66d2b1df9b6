/** How many instances are suspended. The statistics count only active ones, and the default list shows only those. */
import type { SearchPage } from '@grevy/api';
import { post } from '../server/request.js';
import { type Concerns, useQuery } from '../server/use-query.js';

export const SUSPENDED_FILTER = 'state:suspended';

/** @param within a filter of process instances; undefined asks nothing */
export function useSuspendedCount(within: object | undefined, concerns?: Concerns): number {
  const search = { filter: { ...within, state: 'SUSPENDED' }, page: { limit: 1 } };
  const { value } = useQuery(
    within && JSON.stringify(search),
    (signal) => post<SearchPage<unknown>>('/process-instances/search', search, signal),
    concerns,
  );
  return value?.page.totalItems ?? 0;
}
