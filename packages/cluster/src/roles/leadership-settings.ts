/** When the leadership of a partition moves. Plain data: it is passed whole to every replica, also on other threads. */

export interface LeadershipSettings {
  /** Silence of a leader after which another broker tries to lead. */
  readonly electionTimeoutMs: number;
  /** How long the preferred replica must be caught up before it gets the leadership back; undefined for never. */
  readonly rebalanceDelayMs?: number | undefined;
}
