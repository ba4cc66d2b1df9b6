/**
 * The settings for moving the leadership of a partition. They are plain data, because they are passed to replicas on other
 * threads too.
 */

export interface LeadershipSettings {
  /** How long a leader may be silent before another broker tries to take over, in ms. */
  readonly electionTimeoutMs: number;
  /**
   * How long the preferred replica must be caught up before it gets the leadership back. If this is undefined, leadership never
   * returns automatically.
   */
  readonly rebalanceDelayMs?: number | undefined;
}
