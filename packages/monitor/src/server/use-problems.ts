/**
 * Loads the server's list of problems. The list is also polled, because no change notification is sent when a deadline passes or
 * a worker leaves.
 */
import type { ProblemList } from '@grevy/api';
import { get } from './request.js';
import { usePolledQuery } from './use-polled-query.js';
import { anyChange, type Concerns, type QueryState } from './use-query.js';

const POLL_INTERVAL_MS = 5_000;

export function useProblems(concerns: Concerns = anyChange, isNeeded = true): QueryState<ProblemList> {
  return usePolledQuery(
    isNeeded ? 'problems' : undefined,
    (signal) => get('/grevy/problems', signal),
    POLL_INTERVAL_MS,
    concerns,
  );
}
