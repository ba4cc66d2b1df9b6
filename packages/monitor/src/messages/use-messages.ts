/** Messages and subscriptions with their near misses, kept up to date. */
import type { MessageOverview } from '@grevy/api';
import { post } from '../server/request.js';
import { anyChange, type QueryState, useQuery } from '../server/use-query.js';

/**
 * Loads messages and subscriptions, and reloads them after any change, because an uncorrelated message causes no notification for
 * the instance that it missed.
 */
export function useMessages(request: object): QueryState<MessageOverview> {
  return useQuery(
    JSON.stringify(request),
    (signal) => post<MessageOverview>('/grevy/messages/search', request, signal),
    anyChange,
  );
}
