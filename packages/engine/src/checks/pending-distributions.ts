/** Resends unacknowledged distributed commands at growing intervals (spec 12 §12.12.2). */
import { isKey, type CommandRequest } from '@grevy/protocol';
import { distributedRequest } from '../behaviours/partitions/command-distribution.js';
import type { EngineState } from '../state/engine-state.js';

/** The cycles in which a command is resent. After these, it is resent at every multiple of `LONGEST_INTERVAL_CYCLES`. */
const RESEND_CYCLES: ReadonlySet<number> = new Set([1, 2, 4, 8, 16]);
const LONGEST_INTERVAL_CYCLES = 30;

/**
 * The number of resend cycles for which each distribution has been pending. The counts are kept in memory, and reset on restart.
 */
export type DistributionCycles = Map<string, number>;

/** Runs one cycle, and returns the commands to resend. It drops the counters of distributions that are no longer pending. */
export function distributionsToResend(
  state: EngineState,
  cycles: DistributionCycles,
): readonly CommandRequest[] {
  const requests: CommandRequest[] = [];
  const seen = new Set<string>();
  for (const [key, { started, pending }] of state.pendingDistributions.entries()) {
    for (const { partitionId } of pending) {
      const id = `${key}:${partitionId}`;
      seen.add(id);
      const cycle = (cycles.get(id) ?? -1) + 1;
      cycles.set(id, cycle);
      if (isDue(cycle) && isKey(key)) requests.push(distributedRequest(key, started, partitionId));
    }
  }
  for (const id of cycles.keys()) if (!seen.has(id)) cycles.delete(id);
  return requests;
}

function isDue(cycle: number): boolean {
  return (
    RESEND_CYCLES.has(cycle) || (cycle >= LONGEST_INTERVAL_CYCLES && cycle % LONGEST_INTERVAL_CYCLES === 0)
  );
}
