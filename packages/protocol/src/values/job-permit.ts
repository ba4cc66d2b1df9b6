/** JOB_PERMIT (spec 38 §4): under a policy with `maxActive` or a rate, each activation takes a permit from the coordinator. */
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_2 } from '../schema/since.js';

/** The permits of one partition. The three totals only grow, so a repeated report or grant changes nothing. */
export const permitBalance = object((field) => ({
  partitionId: field.int(0),
  granted: field.long(0),
  /** The total number of job permits that the partition has used or returned. */
  settled: field.long(0),
  used: field.long(0),
  activeJobs: field.int(0),
  /** How many unused job permits the partition would like to have in stock. */
  demand: field.int(0),
}));
export type PermitBalance = Infer<typeof permitBalance>;

const reportedActivations = object((field) => ({ reportedMs: field.long(), count: field.int() }));

/** The coordinating partition's record of the job permits of one job policy. */
export const permitLedger = object((field) => ({
  /** The permit balance of each partition. The partitions are listed in the order in which they get their next job permit. */
  balances: field.listOf(permitBalance),
  /**
   * Whether every partition has reported its active jobs to the coordinator. A partition that is added later need not report
   * first, because it starts without jobs.
   */
  isComplete: field.boolean(false),
  /** The job activations that are recent enough to count against the rate limit, oldest first. */
  activations: field.listOf(reportedActivations),
}));
export type PermitLedger = Infer<typeof permitLedger>;

export const EMPTY_PERMIT_LEDGER: PermitLedger = permitLedger.create({});
const EMPTY_BALANCE = permitBalance.create({});

export const jobPermit = object((field) => ({
  limitKey: field.key(),
  balance: field.object(permitBalance, EMPTY_BALANCE),
  /**
   * Whether the receiving partition must reply with its permit totals. A new leader requests this, because the two sides may
   * disagree if one of their logs has lost its last records.
   */
  requestsReply: field.boolean(false),
  /** The coordinator's ledger. It is only set in ALLOCATED. */
  ledger: field.object(permitLedger, EMPTY_PERMIT_LEDGER),
  /** In a report, the time of an activation that reached no worker, and therefore does not count towards the rate limit. */
  refundedActivationMs: field.long(-1, STORED_ONLY_SINCE_1_2),
}));
export type JobPermitValue = Infer<typeof jobPermit>;

export const jobPermitIntents = {
  // These intents are used on every partition, whether or not it coordinates the permits.
  REPORTED: event(0),
  GRANT: command(1),
  GRANTED: event(2),
  // These intents are used only on the partition that coordinates the permits.
  REPORT: command(3),
  ALLOCATED: event(4),
} as const;
