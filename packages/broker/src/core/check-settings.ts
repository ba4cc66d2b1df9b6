/**
 * The intervals and batch sizes of a partition's scheduled checks (spec 15 §8). The settings are plain data, because they are
 * sent to threads.
 */
import { COMMANDS_PER_CHECK, JOB_TIMEOUT_CHECK_MS, MESSAGE_EXPIRY_CHECK_MS } from '../limits.js';

export interface CheckSettings {
  readonly jobTimeoutPeriodMs: number;
  /** The number of jobs that one timeout check handles. Values above `COMMANDS_PER_CHECK` are capped. */
  readonly jobsPerTimeoutCheck: number;
  readonly messageExpiryPeriodMs: number;
  /** The number of messages that one expiry check handles. Values above `COMMANDS_PER_CHECK` are capped. */
  readonly messagesPerExpiryCheck: number;
  /** How late a timer or the end of a backoff may be noticed; DUE_DATE_RESOLUTION_MS by default. */
  readonly dueDateResolutionMs?: number | undefined;
}

export const DEFAULT_CHECKS: CheckSettings = {
  jobTimeoutPeriodMs: JOB_TIMEOUT_CHECK_MS,
  jobsPerTimeoutCheck: COMMANDS_PER_CHECK,
  messageExpiryPeriodMs: MESSAGE_EXPIRY_CHECK_MS,
  messagesPerExpiryCheck: COMMANDS_PER_CHECK,
};
