/** For a list of instances: the most important thing that each waits for, and how many more there are. */
import type { Database } from '../storage/sqlite.js';
import { waitingReasons, type WaitingPlace } from './waiting-reasons.js';

export interface FirstWaitingReasonsQuestion {
  readonly processInstanceKeys: readonly string[];
  readonly tenantIds: readonly string[] | undefined;
}

export interface FirstWaitingReason {
  readonly processInstanceKey: string;
  /** Null for an instance that waits for nothing, or is not there. */
  readonly place: WaitingPlace | null;
  readonly moreReasons: number;
}

/** In the order of the question. */
export function firstWaitingReasons(
  database: Database,
  { processInstanceKeys, tenantIds }: FirstWaitingReasonsQuestion,
): readonly FirstWaitingReason[] {
  return processInstanceKeys.map((processInstanceKey) => {
    const [place = null, ...more] = waitingReasons(database, { processInstanceKey, tenantIds });
    return { processInstanceKey, place, moreReasons: more.length };
  });
}
