/**
 * Monitors a partition's log on its leader: whether the log responds, whether its replicas keep up, and which server leads its
 * stream.
 */
import type { BrokerLogger } from '@grevy/broker';
import type { Timer } from '@grevy/protocol';
import { STREAM_FOLLOWS_AFTER_MS, STREAM_FOLLOWS_PERIOD_MS } from '../limits.js';
import { StreamReplicaMonitor, type StreamReplicaMonitorOptions } from './stream-replica-monitor.js';
import { StallMonitor, type StallMonitorOptions } from './stall-monitor.js';

/** The NATS stream that stores a partition's log. */
export interface LogStream
  extends Pick<StreamReplicaMonitorOptions, 'missingReplicas'>, Pick<StallMonitorOptions, 'probe'> {
  /** Asks the leaders of the partition's NATS streams to step down in favour of this machine, without waiting for them. */
  readonly claim: () => void;
  /**
   * Moves the stream's leader to this machine, if this machine's replica is up to date.
   * @throws if the move fails
   */
  readonly leadHere: () => Promise<void>;
}

export interface LeaderLogMonitorOptions extends Omit<StallMonitorOptions, 'probe'> {
  /** Whether this machine should lead the log's NATS stream, as `ReplicaRanking.mayLeadStream` decides. */
  readonly mayLeadStream: () => boolean;
  readonly logger: BrokerLogger;
  readonly stream: LogStream;
}

export class LeaderLogMonitor {
  readonly #stalls: StallMonitor;
  readonly #replicas: StreamReplicaMonitor;
  #streamTimer: Timer;

  constructor(private readonly options: LeaderLogMonitorOptions) {
    this.#stalls = new StallMonitor({ ...options, ...options.stream });
    this.#replicas = new StreamReplicaMonitor({ ...options, ...options.stream });
    this.#streamTimer = this.#leadStreamHereAfter(STREAM_FOLLOWS_AFTER_MS);
  }

  get isStalled(): boolean {
    return this.#stalls.isStalled;
  }

  stop(): void {
    this.#stalls.stop();
    this.#replicas.stop();
    this.#streamTimer.cancel();
  }

  #leadStreamHereAfter(delayMs: number): Timer {
    const { partitionId, runtime, logger, stream } = this.options;
    return runtime.after(delayMs, () => {
      // If the stream's leader may not move to this broker now, try again soon. The obstacle is often temporary, because the
      // brokers' connections change whenever a broker starts or stops.
      const mayLead = this.options.mayLeadStream();
      this.#streamTimer = this.#leadStreamHereAfter(
        mayLead ? STREAM_FOLLOWS_PERIOD_MS : STREAM_FOLLOWS_AFTER_MS,
      );
      if (!mayLead) return;
      stream.leadHere().catch((error: unknown) => {
        logger.debug({ error, partitionId }, 'The leader of the stream could not be moved to this broker');
      });
    });
  }
}
