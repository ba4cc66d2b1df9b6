/** Measures how far each exporter lags, and applies the exporter's lag policy. */
import { lowestStoredPosition, type ExporterStatus, type MissingExporter } from '@grevy/management';
import { MIN_SKIPPED_POSITIONS } from '@grevy/protocol';
import { DEFAULT_LAG_POLICY, type LagPolicy } from './lag-settings.js';

/** An exporter, with the policy that is set for it. */
interface BoundExporter {
  readonly id: string;
  readonly lag?: LagPolicy;
}

/**
 * Commands are accepted again when the lag falls below this fraction of its limit. The hysteresis prevents stopping and resuming
 * with every record.
 */
const RESUME_AT = 0.9;

/**
 * The fraction of its capacity at which a log counts as full. The rest is reserved for commands in flight and for the partition's
 * own commands.
 */
const FULL_AT = 0.75;

/** The fractions of the lag limit at which a warning is logged. */
const WARN_AT = [0.5, 0.8, 1];

/** Returns how many of the thresholds in `WARN_AT` an exporter's lag has reached, given the lag as a fraction of its limit. */
export function lagLevel(share: number): number {
  return WARN_AT.filter((level) => share >= level).length;
}

export interface LagVerdict {
  /** Whether commands must wait for an exporter. */
  readonly stopsCommands: boolean;
  /** The IDs of the exporters that have to be disabled because of their lag. */
  readonly givenUp: readonly string[];
  /** The fraction of its lag limit that each exporter has reached, by exporter ID. */
  readonly shares: ReadonlyMap<string, number>;
}

export interface LogExtent {
  /** The position of the oldest record in the log. */
  readonly firstPosition: number;
  readonly committedPosition: number;
  /**
   * The log position just after the most recent range of positions that the log has skipped. An exporter's lag is counted from
   * this position at the earliest, because the skipped positions have no records.
   */
  readonly unskippedSince?: number;
  /**
   * The fraction of the log's capacity that is used. It is 0 if only the disk limits the log, because disk space is monitored
   * separately.
   */
  readonly fill: number;
}

/** Returns the number of records that the log keeps because the exporter has not durably acknowledged them. */
export function keptRecords(exporter: MissingExporter, log: LogExtent): number {
  const exported = Math.max(lowestStoredPosition([exporter]), log.firstPosition - 1);
  const hasSkipAhead = log.committedPosition - exported > MIN_SKIPPED_POSITIONS;
  const from = hasSkipAhead ? Math.max(exported, log.unskippedSince ?? 0) : exported;
  return Math.max(log.committedPosition - from, 0);
}

function recordsOf({ firstPosition, committedPosition }: LogExtent): number {
  return Math.max(committedPosition - firstPosition + 1, 1);
}

export function judgeLag(
  exporters: readonly BoundExporter[],
  statuses: readonly ExporterStatus[],
  log: LogExtent,
  isStopped: boolean,
): LagVerdict {
  let stopsCommands = false;
  const givenUp: string[] = [];
  const shares = new Map<string, number>();
  for (const status of statuses) {
    const policy = exporters.find(({ id }) => id === status.id)?.lag ?? DEFAULT_LAG_POLICY;
    const isSpared = policy.onlyAfterFailure === true && status.failure === undefined;
    const maxRecords = isSpared ? Infinity : policy.maxRecords;
    const kept = keptRecords(status, log);
    const share = Math.max(kept / maxRecords, (kept / recordsOf(log)) * (log.fill / FULL_AT));
    shares.set(status.id, share);
    if (policy.then === 'stop-commands') stopsCommands ||= share >= (isStopped ? RESUME_AT : 1);
    else if (share >= 1) givenUp.push(status.id);
  }
  return { stopsCommands, givenUp, shares };
}

/** Whether the log should stop keeping records for a missing exporter, because it has too many or has already lost some. */
export function isOverdue(
  missing: MissingExporter,
  log: LogExtent,
  maxLag = DEFAULT_LAG_POLICY.maxRecords,
): boolean {
  const hasGap = missing.storedPosition > 0 && missing.storedPosition + 1 < log.firstPosition;
  return hasGap || keptRecords(missing, log) >= maxLag;
}

/** Returns the rejection message for commands while an exporter lags too far behind and its lag policy is `stop-commands`. */
export function commandsWait(partitionId: number): string {
  return (
    `Cannot accept requests for partition ${partitionId}. An exporter is so far behind that the log keeps as many ` +
    'records for it as it may (grevy.exporting.maxLag)'
  );
}
