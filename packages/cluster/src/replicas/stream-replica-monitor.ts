/**
 * Reports when a replica of a log is down or keeps lagging. The partition still works then, but the loss of one more broker may
 * stop it. A lagging replica that is catching up is not reported.
 */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime, Timer } from '@grevy/protocol';
import type { MissingReplica } from '../jetstream/missing-replicas.js';
import { REPLICA_CHECK_PERIOD_MS, REPLICA_BEHIND_MS } from '../limits.js';

export interface StreamReplicaMonitorOptions {
  readonly partitionId: number;
  /**
   * Returns the replicas of the log that are down or lagging.
   * @throws when the log does not answer
   */
  readonly missingReplicas: () => Promise<readonly MissingReplica[]>;
  readonly runtime: Pick<Runtime, 'after'>;
  readonly logger: Pick<BrokerLogger, 'info' | 'warn'>;
}

interface Watched {
  readonly lag: number;
  /** The time for which the replica's lag has not decreased. */
  readonly stuckMs: number;
  readonly wasTold: boolean;
}

export class StreamReplicaMonitor {
  /** The replicas that are down or lagging, by server name. */
  #watched: ReadonlyMap<string, Watched> = new Map();
  #timer: Timer;

  constructor(private readonly options: StreamReplicaMonitorOptions) {
    this.#timer = this.#checkLater();
  }

  stop(): void {
    this.#timer.cancel();
  }

  #checkLater(): Timer {
    return this.options.runtime.after(REPLICA_CHECK_PERIOD_MS, () => {
      this.#timer = this.#checkLater();
      // Errors are ignored here, because a log that does not respond is already reported as stalled by another monitor.
      this.options.missingReplicas().then(
        (replicas) => this.#seen(replicas),
        () => undefined,
      );
    });
  }

  #seen(replicas: readonly MissingReplica[]): void {
    const { partitionId, logger } = this.options;
    const watched = new Map(replicas.map((replica) => [replica.server, this.#watch(replica)]));
    for (const [server, { wasTold }] of this.#watched) {
      if (!wasTold || watched.has(server)) continue;
      logger.info(
        { partitionId, server },
        `The replica of partition ${partitionId} on ${server} has caught up`,
      );
    }
    this.#watched = watched;
  }

  #watch({ server, lag, isAway }: MissingReplica): Watched {
    const { partitionId, logger } = this.options;
    const before = this.#watched.get(server);
    const stuckMs = before === undefined || lag < before.lag ? 0 : before.stuckMs + REPLICA_CHECK_PERIOD_MS;
    const tells = stuckMs > 0 && stuckMs % REPLICA_BEHIND_MS === 0;
    if (tells) {
      const how = isAway ? 'been down' : `been ${lag} entries behind`;
      logger.warn(
        { partitionId, server },
        `The replica of partition ${partitionId} on ${server} has ${how} for ${stuckMs / 1000} s: do not stop another broker`,
      );
    }
    return { lag, stuckMs, wasTold: tells || before?.wasTold === true };
  }
}
