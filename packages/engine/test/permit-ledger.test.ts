// How the coordinator counts activations against the rate of a job policy (spec 38 §4).
import { expect, it } from 'vitest';
import { allocated, nextAllocationMs, withRefund, withReport } from '../src/job-policies/ledger.js';
import { RATE_BUCKETS } from '../src/limits.js';

const POLICY = { paused: false, maxActive: 0, rateActivations: 3, ratePeriodMs: 1_000 };
const EMPTY = { isComplete: true, balances: [], activations: [] };

/** The report of a partition that has used all its permits and wants more. */
const report = (used, partitionId = 1) => ({
  partitionId,
  granted: used,
  settled: used,
  used,
  activeJobs: 0,
  demand: 9,
});
const activatedAt = (timesMs, policy = POLICY) =>
  timesMs.reduce((ledger, timeMs, index) => withReport(ledger, policy, report(index + 1), timeMs), EMPTY);
const permitsAt = (ledger, nowMs) =>
  Object.fromEntries(
    allocated(ledger, POLICY, nowMs).balances.map((each) => [each.partitionId, each.granted - each.settled]),
  );

it('shares one rate among the partitions, and grants no permit twice', () => {
  const ledger = { ...EMPTY, balances: [report(0, 1), report(0, 2)] };
  expect(permitsAt(ledger, 0)).toEqual({ 1: 2, 2: 1 });
  expect(permitsAt(allocated(ledger, POLICY, 0), 5_000)).toEqual({ 1: 2, 2: 1 });
});

it.each([
  ['the policy is paused', { paused: true }, {}],
  ['a partition has not reported', {}, { isComplete: false }],
  ['no job waits', {}, { balances: [{ ...report(0), demand: 0 }] }],
  ['every slot is taken', { maxActive: 2 }, { balances: [{ ...report(0), activeJobs: 2 }] }],
])('grants and schedules nothing while %s', (_reason, ofPolicy, ofLedger) => {
  const policy = { ...POLICY, ...ofPolicy };
  const ledger = { ...EMPTY, balances: [report(0)], ...ofLedger };
  expect(allocated(ledger, policy, 0)).toEqual(ledger);
  expect(nextAllocationMs(ledger, policy, 0)).toBe(Infinity);
});

it('grants a new permit one period after each activation', () => {
  const ledger = activatedAt([100, 101, 300]);
  expect([1_099, 1_100, 1_101, 1_300].map((nowMs) => permitsAt(ledger, nowMs)[1])).toEqual([0, 1, 2, 3]);
  expect(nextAllocationMs(ledger, POLICY, 300)).toBe(1_100);
  expect(nextAllocationMs(activatedAt([100]), POLICY, 300)).toBe(300);
});

it.each([1, 2])('does not count a late or repeated report of %i activations again', (used) => {
  const ledger = activatedAt([100, 200]);
  expect(withReport(ledger, POLICY, report(used), 300)).toEqual(ledger);
});

it('waits no longer than one period after the clock was set back', () => {
  const ledger = activatedAt([9_000, 9_000, 9_000]);
  expect(nextAllocationMs(ledger, POLICY, 50)).toBe(50);
  expect(nextAllocationMs(allocated(ledger, POLICY, 50), POLICY, 50)).toBe(1_050);
});

it('refunds an undelivered job only within the period of its activation', () => {
  const ledger = activatedAt([100, 200, 300]);
  expect(withRefund(ledger, POLICY, 200, 1_199).activations).toEqual(activatedAt([100, 300]).activations);
  expect(withRefund(ledger, POLICY, 200, 1_200)).toEqual(ledger);
  expect(withRefund(ledger, POLICY, -1, 300)).toEqual(ledger);
});

it('refunds only one of the activations of a report', () => {
  const ledger = withReport(EMPTY, POLICY, report(3), 100);
  expect(permitsAt(withRefund(ledger, POLICY, 90, 200), 200)).toEqual({ 1: 1 });
});

it('merges the reports of a high rate into buckets, each dated by its last report', () => {
  const policy = { ...POLICY, rateActivations: 1_000, ratePeriodMs: RATE_BUCKETS * 10 };
  const { activations } = activatedAt([...Array(RATE_BUCKETS).fill(0), 10, 15, 19, 20], policy);
  expect(activations.slice(RATE_BUCKETS)).toEqual([
    { reportedMs: 19, count: 3 },
    { reportedMs: 20, count: 1 },
  ]);
});
