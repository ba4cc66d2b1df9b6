/**
 * Limits how far an exporter may fall behind the log (`maxRecords`), and says what happens at that limit:
 * - `stop-commands`: the partition takes no more commands until the exporter has caught up a little
 * - `give-up-exporter`: the exporter stops, and its target misses the records that are then compacted
 */
export interface LagPolicy {
  readonly maxRecords: number;
  readonly then: 'stop-commands' | 'give-up-exporter';
  /** Whether `maxRecords` applies only after the exporter has failed for good. */
  readonly onlyAfterFailure?: boolean;
}

/** The default lag policy. Its limit corresponds to about 20 GB of log. */
export const DEFAULT_LAG_POLICY: LagPolicy = { maxRecords: 100_000_000, then: 'stop-commands' };
