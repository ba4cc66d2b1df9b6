// A feature that has to survive the loss of a broker. `shared-failover.ts` runs several features on one cluster.
import type { RunningCluster } from '@grevy/test-support/cluster/running-cluster';
import type { RunningServer } from '@grevy/test-support/server/running-server';

export const PARTITIONS = 3;
export const EVENTUALLY = { timeout: 150_000, interval: 200 };
/** On a busy machine, a new cluster may need longer for a command than the client's default allows. */
export const REQUEST_TIMEOUT_MS = 60_000;

export type Settings = Readonly<Record<string, string>>;

export interface Context {
  /** Three brokers, each with a replica of every partition. */
  readonly cluster: RunningCluster;
  /** Starts a standalone gateway with its own settings, which is stopped after the last test. */
  readonly startGateway: (env: Settings) => Promise<RunningServer>;
}

export interface KillContext extends Context {
  /** The node id of the broker that leads partition 1 until it is killed. */
  readonly lost: number;
  readonly survivor: RunningServer;
}

/** A feature uses its own process ids and job types, and filters its searches by them, because the cluster has others' data. */
export interface Feature<State = unknown> {
  readonly name: string;
  /** The feature adds these settings to every broker. */
  readonly settings?: Settings;
  /** Runs while no other feature sends commands, so consecutive instances go to the partitions in turn. */
  before(context: Context): Promise<State>;
  /**
   * Starts work that is in flight at the kill, and returns the state for `after`. These parts run in reverse order, so
   * the feature with the shortest work has to be listed first.
   */
  atKill?(context: KillContext, state: State): Promise<State>;
  /** Receives the result of the previous part. Partition 1 may still be without a leader. */
  after(context: KillContext, state: State): Promise<void>;
  /** Checks the brokers' files when all brokers have stopped. */
  atRest?(context: KillContext): void | Promise<void>;
}
