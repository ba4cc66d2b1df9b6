/**
 * Logs the brokers that are down. Without this, a lost broker could go unnoticed, because nothing else fails: other brokers take
 * over its partitions, and its separate `nats-server` process keeps replicating the logs.
 */
import type { BrokerLogger } from '@grevy/broker';
import type { Runtime, Timer } from '@grevy/protocol';
import { cutOffWarning, outageOf } from '@grevy/protocol/outage';
import { DOWN_BROKER_FIRST_LINE_MS, DOWN_BROKER_LINE_MS } from '../limits.js';
import type { ClusterView } from './cluster-view.js';

export class DownBrokerLog {
  /** By node id, the timer of the next line about each broker that is down. */
  readonly #timers = new Map<number, Timer>();
  readonly #reportedIds = new Set<number>();
  readonly #unsubscribe: () => void;

  constructor(
    private readonly view: Pick<ClusterView, 'topology' | 'onChange'>,
    private readonly runtime: Pick<Runtime, 'after'>,
    private readonly logger: Pick<BrokerLogger, 'info' | 'warn'>,
  ) {
    this.#unsubscribe = view.onChange(() => this.#update());
  }

  close(): void {
    this.#unsubscribe();
    for (const timer of this.#timers.values()) timer.cancel();
  }

  #update(): void {
    const { topology } = this.view;
    // A process that reaches no broker has no topology, and cannot know which brokers are down. So none is logged as down; the
    // lost connection is reported separately.
    const downIds = topology === undefined ? [] : outageOf(topology).downBrokerIds;
    for (const [nodeId, timer] of this.#timers) {
      if (downIds.includes(nodeId)) continue;
      timer.cancel();
      this.#timers.delete(nodeId);
    }
    for (const nodeId of downIds) {
      if (!this.#timers.has(nodeId)) this.#warnAfter(DOWN_BROKER_FIRST_LINE_MS, nodeId);
    }
    for (const { nodeId } of topology?.brokers ?? []) {
      if (this.#reportedIds.delete(nodeId)) this.logger.info({}, `Broker ${nodeId} is up again`);
    }
  }

  #warnAfter(delayMs: number, nodeId: number): void {
    const warn = (): void => {
      this.#reportedIds.add(nodeId);
      const [down, up] = [this.#timers.size, this.view.topology?.brokers.length ?? 0];
      const cutOff = cutOffWarning('This process', down, down + up);
      this.logger.warn(
        {},
        cutOff === undefined
          ? `Broker ${nodeId} is down: this process receives no heartbeats from it`
          : `Broker ${nodeId} is down or unreachable: no heartbeats arrive. ${cutOff}`,
      );
      this.#warnAfter(DOWN_BROKER_LINE_MS, nodeId);
    };
    this.#timers.set(nodeId, this.runtime.after(delayMs, warn));
  }
}
