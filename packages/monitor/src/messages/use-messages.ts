/** A hook that loads messages and subscriptions, and keeps them up to date. */
import type { MessageOverview } from '@grevy/api';
import { post } from '../server/request.js';
import { anyChange, type QueryState, useQuery } from '../server/use-query.js';

/**
 * Loads messages and subscriptions, and reloads them after a change to any instance. Watching one instance is not enough, because
 * a message that fails to correlate does not change the instance that it was meant for.
 */
export function useMessages(request: object): QueryState<MessageOverview> {
  return useQuery(
    JSON.stringify(request),
    (signal) => post<MessageOverview>('/grevy/messages/search', request, signal),
    anyChange,
  );
}
