/**
 * A partition needs a permit for each job that it activates under a job policy. The coordinating partition uses this ledger to
 * distribute the permits (spec 38 §4). A granted permit counts against the concurrency and rate limits until its partition
 * reports back, so a late report can never cause a limit to be exceeded.
 */
import type { JobPolicyValue, PermitBalance, PermitLedger } from '@grevy/protocol';
import { RATE_BUCKETS } from '../limits.js';
import { unusedPermits, withHigherTotals } from '../state/job-policies.js';

export function balanceOf({ balances }: PermitLedger, partitionId: number): PermitBalance | undefined {
  return balances.find((each) => each.partitionId === partitionId);
}

/**
 * Adds a partition's report about its job permits to the coordinator's ledger. New activations are dated with the time at which
 * the report arrives, so that the rate limit depends on the coordinator's clock alone.
 */
export function withReport(
  ledger: PermitLedger,
  policy: JobPolicyValue,
  report: PermitBalance,
  nowMs: number,
): PermitLedger {
  const known = balanceOf(ledger, report.partitionId);
  const balances =
    known === undefined
      ? [...ledger.balances, report]
      : ledger.balances.map((each) => (each === known ? withHigherTotals(report, known) : each));
  let count = report.used - (known?.used ?? 0);
  if (count <= 0 || policy.rateActivations === 0) return { ...ledger, balances };
  const activations = [...ledger.activations];
  const bucketOf = (timeMs: number) => Math.floor((timeMs * RATE_BUCKETS) / policy.ratePeriodMs);
  if (activations.length >= RATE_BUCKETS && bucketOf(activations.at(-1)?.reportedMs ?? 0) === bucketOf(nowMs))
    count += activations.pop()?.count ?? 0;
  return { ...ledger, balances, activations: [...activations, { reportedMs: nowMs, count }] };
}

/**
 * Removes one job activation from the count of the rate limit. The ledger counts activations by the time at which a partition
 * reported them, so the first report at or after `activationMs` is decremented. An activation from before the current rate period
 * no longer counts, and is ignored.
 */
export function withRefund(
  ledger: PermitLedger,
  policy: JobPolicyValue,
  activationMs: number,
  nowMs: number,
): PermitLedger {
  if (activationMs < 0 || activationMs + policy.ratePeriodMs <= nowMs) return ledger;
  const counted = ledger.activations.find(({ reportedMs }) => reportedMs >= activationMs);
  const activations = ledger.activations
    .map((each) => (each === counted ? { ...each, count: each.count - 1 } : each))
    .filter(({ count }) => count > 0);
  return { ...ledger, activations };
}

/** Grants the free permits round-robin to the partitions with demand. */
export function allocated(ledger: PermitLedger, policy: JobPolicyValue, nowMs: number): PermitLedger {
  const activations = ledger.activations
    .filter(({ reportedMs }) => reportedMs + policy.ratePeriodMs > nowMs)
    .map(({ reportedMs, count }) => ({ reportedMs: Math.min(reportedMs, nowMs), count }));
  const balances = [...ledger.balances];
  const free = Math.min(freeSlots(ledger, policy), freeActivations({ ...ledger, activations }, policy));
  for (let left = mayGrant(ledger, policy) ? free : 0; left > 0; left -= 1) {
    const next = balances.find(lacksPermits);
    if (next === undefined) break;
    balances.splice(balances.indexOf(next), 1);
    balances.push({ ...next, granted: next.granted + 1 });
  }
  return { ...ledger, balances, activations };
}

/**
 * Returns the time at which the coordinator can next grant job permits as the rate limit frees up. Returns Infinity if time alone
 * changes nothing, for example because all slots are taken until a partition reports finished jobs.
 */
export function nextAllocationMs(ledger: PermitLedger, policy: JobPolicyValue, nowMs: number): number {
  if (!mayGrant(ledger, policy) || !ledger.balances.some(lacksPermits) || freeSlots(ledger, policy) <= 0)
    return Infinity;
  const wasClockSetBack = ledger.activations.some(({ reportedMs }) => reportedMs > nowMs);
  if (wasClockSetBack || freeActivations(ledger, policy) > 0) return nowMs;
  return (ledger.activations[0]?.reportedMs ?? Infinity) + policy.ratePeriodMs;
}

/**
 * Returns how many more jobs may be active. It is negative if the limit was set or lowered while more were active, or after an
 * import.
 */
export function freeSlots({ balances }: PermitLedger, { maxActive }: JobPolicyValue): number {
  if (maxActive === 0) return Infinity;
  return balances.reduce((free, each) => free - each.activeJobs - unusedPermits(each), maxActive);
}

function freeActivations(
  { balances, activations }: PermitLedger,
  { rateActivations }: JobPolicyValue,
): number {
  if (rateActivations === 0) return Infinity;
  const notUsed = activations.reduce((free, { count }) => free - count, rateActivations);
  return balances.reduce((free, each) => free - unusedPermits(each), notUsed);
}

function mayGrant({ isComplete }: PermitLedger, { paused }: JobPolicyValue): boolean {
  return isComplete && !paused;
}

function lacksPermits(balance: PermitBalance): boolean {
  return unusedPermits(balance) < balance.demand;
}
