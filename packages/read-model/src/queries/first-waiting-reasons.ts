/** For a list of instances: the most important thing that each waits for, and how many more there are. */
import type { Database } from '../storage/sqlite.js';
import { waitingReasons, type WaitState } from './waiting-reasons.js';

export interface FirstWaitingReasonsQuery {
  readonly processInstanceKeys: readonly string[];
  readonly tenantIds: readonly string[] | undefined;
}

export interface FirstWaitingReason {
  readonly processInstanceKey: string;
  /** Null for an instance that waits for nothing, or is not there. */
  readonly place: WaitState | null;
  readonly moreReasons: number;
}

/** In the order of the query. */
export function firstWaitingReasons(
  database: Database,
  { processInstanceKeys, tenantIds }: FirstWaitingReasonsQuery,
): readonly FirstWaitingReason[] {
  return processInstanceKeys.map((processInstanceKey) => {
    const [place = null, ...more] = waitingReasons(database, { processInstanceKey, tenantIds });
    return { processInstanceKey, place, moreReasons: more.length };
  });
}
