/** Tells when the log confirms nothing of what a leader has appended. The leader goes on asking; nobody else could do more. */
import type { BrokerLogger } from '@grevy/broker';
import type { LogWriter } from '@grevy/log';
import type { Runtime, Timer } from '@grevy/protocol';
import { afterAligned } from '@grevy/runtime';
import { STALL_MS, WAITING_LINE_MS } from '../limits.js';

export interface StallMonitorOptions {
  readonly partitionId: number;
  readonly writer: Pick<LogWriter, 'stalledSince'>;
  readonly runtime: Pick<Runtime, 'after' | 'now'>;
  readonly logger: Pick<BrokerLogger, 'info' | 'warn'>;
  /** Called when `isStalled` has changed. */
  readonly onChange: () => void;
}

export class StallMonitor {
  #timer: Timer;
  #lastSeen: number | undefined;
  #stalledMs = 0;

  constructor(private readonly options: StallMonitorOptions) {
    this.#timer = options.runtime.after(STALL_MS, () => this.#check());
  }

  get isStalled(): boolean {
    return this.#stalledMs > 0;
  }

  stop(): void {
    this.#timer.cancel();
  }

  #check(): void {
    const { partitionId, writer, runtime, logger, onChange } = this.options;
    const wasStalled = this.isStalled;
    const { stalledSince } = writer;
    const isStill = stalledSince !== undefined && stalledSince === this.#lastSeen;
    this.#lastSeen = stalledSince;
    this.#stalledMs = isStill ? this.#stalledMs + STALL_MS : 0;
    if (this.#stalledMs % WAITING_LINE_MS === STALL_MS) {
      logger.warn(
        { partitionId },
        `Partition ${partitionId} waits for its log (${this.#stalledMs / 1000} s so far): its replicas are electing a leader, or a majority of them is down`,
      );
    }
    if (wasStalled && !isStill)
      logger.info({ partitionId }, `The log of partition ${partitionId} is available again`);
    this.#timer = afterAligned(runtime, STALL_MS, () => this.#check());
    if (wasStalled !== isStill) onChange();
  }
}
