/** Finds the most important wait state of each instance in a list, and the number of its other wait states. */
import type { FirstWaitingReason } from '@grevy/api';
import type { Access } from '@grevy/protocol';
import type { Database } from '../storage/sqlite.js';
import { shownInstanceOf, withCalledWaits } from './called-wait-states.js';
import { type AboutInstances, maskEachEntry, type QueryDefinition } from './query-definition.js';
import { causeCounter, waitingReasons } from './waiting-reasons.js';
import { READ_INSTANCES } from '../search/permissions.js';

export const FIRST_WAITING_REASONS: QueryDefinition<AboutInstances, readonly FirstWaitingReason[]> = {
  permission: READ_INSTANCES,
  run: firstWaitingReasons,
  merge: async ({ processInstanceKeys }, shards) => {
    const results = await shards.askOwners(processInstanceKeys, (own) => ({ processInstanceKeys: own }));
    const known = new Map(results.flat().map((reason) => [reason.processInstanceKey, reason]));
    const reasons = processInstanceKeys.flatMap((key) => known.get(key) ?? []);
    const places = reasons.flatMap(({ place }) => place ?? []);
    const counted = await causeCounter(places, shards);
    return reasons.map((each) => ({ ...each, place: each.place && counted(each.place) }));
  },
  mask: async (reasons, query, masking) =>
    masking.ofEach(await maskEachEntry(reasons, query, masking), ({ place }) => shownInstanceOf(place)),
};

/**
 * Returns the most important wait state of each process instance, and the number of its other wait states, in the order of the
 * query's keys.
 */
export function firstWaitingReasons(
  database: Database,
  { processInstanceKeys }: AboutInstances,
  access: Access,
): readonly FirstWaitingReason[] {
  const waitStatesOf = (processInstanceKey: string) =>
    waitingReasons(database, { processInstanceKey }, access);
  return processInstanceKeys.map((processInstanceKey) => {
    const waitStates = waitStatesOf(processInstanceKey);
    const [first = null] = withCalledWaits(waitStates.slice(0, 1), waitStatesOf);
    // A suspension belongs to the whole process, but a list shows at which element the instance stands.
    const at = waitStates.find(({ elementType }) => elementType !== 'PROCESS');
    const place =
      first?.reason.kind === 'SUSPENDED' && at !== undefined
        ? { ...at, sinceDate: first.sinceDate, reason: first.reason, missingPermission: undefined }
        : first;
    return { processInstanceKey, place, moreReasons: Math.max(waitStates.length - 1, 0) };
  });
}
