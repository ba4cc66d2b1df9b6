/** Detects when the log stops confirming a leader's appends. A silent log is probed, so an idle leader notices a stall too. */
import type { BrokerLogger } from '@grevy/broker';
import type { LogWriter } from '@grevy/log';
import type { Runtime, Timer } from '@grevy/protocol';
import { afterAligned } from '@grevy/runtime';
import {
  LOG_PROBE_AFTER_MS,
  SILENT_LOG_STALL_MS,
  SILENT_LOG_STEP_DOWN_MS,
  STALL_MS,
  WAITING_LINE_MS,
} from '../limits.js';

export interface StallMonitorOptions {
  readonly partitionId: number;
  readonly writer: Pick<LogWriter, 'stalledSince' | 'confirmed'>;
  /** Resolves to whether the leader of the stream responds. It stores nothing, and never rejects. */
  readonly probe: () => Promise<boolean>;
  readonly runtime: Pick<Runtime, 'after' | 'now'>;
  readonly logger: Pick<BrokerLogger, 'info' | 'warn'>;
  /** Called when `isStalled` has changed. */
  readonly onChange: () => void;
  readonly stepDown: (reason: string) => void;
}

export class StallMonitor {
  #timer: Timer;
  #lastSeen: number | undefined;
  #stalledMs = 0;
  #lastConfirmed: LogWriter['confirmed'];
  #silentMs = 0;
  #isProbing = false;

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
    this.#checkSilence();
    const isStill =
      (stalledSince !== undefined && stalledSince === this.#lastSeen) ||
      this.#silentMs >= SILENT_LOG_STALL_MS;
    this.#lastSeen = stalledSince;
    this.#stalledMs = isStill ? this.#stalledMs + STALL_MS : 0;
    if (this.#stalledMs % WAITING_LINE_MS === STALL_MS) {
      logger.warn(
        { partitionId },
        `Partition ${partitionId} waits for its log (${this.#stalledMs / 1000} s so far): a disk is slow, a majority of its replicas is unreachable, or they are electing a leader`,
      );
    }
    if (wasStalled && !isStill)
      logger.info({ partitionId }, `The log of partition ${partitionId} is available again`);
    this.#timer = afterAligned(runtime, STALL_MS, () => this.#check());
    if (wasStalled !== isStill) onChange();
  }

  /**
   * Makes the leader step down if its log has neither confirmed an append nor answered a probe for too long. A log that is merely
   * slow is no reason to step down, because the next leader would wait for the same disks.
   */
  #checkSilence(): void {
    const { writer, probe, stepDown } = this.options;
    this.#silentMs = writer.confirmed === this.#lastConfirmed ? this.#silentMs + STALL_MS : 0;
    this.#lastConfirmed = writer.confirmed;
    if (this.#silentMs >= SILENT_LOG_STEP_DOWN_MS) stepDown('its log does not respond');
    if (this.#silentMs < LOG_PROBE_AFTER_MS || this.#isProbing) return;
    this.#isProbing = true;
    void probe().then((responds) => {
      this.#isProbing = false;
      if (responds) this.#silentMs = 0;
    });
  }
}
