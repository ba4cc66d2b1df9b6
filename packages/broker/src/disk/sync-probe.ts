/** Measures how long the disk takes for a sync, also on a follower and on an idle broker (ADR 35). */
import { open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Runtime, Timer } from '@grevy/protocol';
import { afterAligned } from '@grevy/runtime';
import type { BrokerLogger } from '../broker-logger.js';
import {
  SLOW_SYNC_MS,
  SLOW_SYNC_WARNING_PERIOD_MS,
  SYNC_PROBE_PERIOD_MS,
  SYNC_PROBE_TICK_MS,
  SYNC_PROBE_WINDOW_MS,
} from '../limits.js';

export interface ProbeFile {
  writeAndSync(): Promise<void>;
  close(): Promise<void>;
}

/** Opens the file that the probe syncs. It is unlinked at once, so that a killed process leaves nothing behind. */
export async function openProbeFile(directory: string): Promise<ProbeFile> {
  const path = join(directory, 'sync-probe');
  const handle = await open(path, 'w');
  await rm(path).catch(() => undefined);
  return {
    writeAndSync: () => handle.write('0', 0).then(() => handle.datasync()),
    close: () => handle.close(),
  };
}

interface Sample {
  readonly endMs: number;
  readonly durationMs: number;
}

/**
 * A stopwatch that advances by at most one tick per turn of the event loop. It thus ignores time in which the thread is blocked,
 * which would otherwise look like a slow disk.
 */
class Stopwatch {
  readonly #startMs: number;
  #ticks = 0;
  #timer: Timer;

  constructor(private readonly runtime: Runtime) {
    this.#startMs = runtime.monotonicMs();
    this.#timer = this.#tick();
  }

  get elapsedMs(): number {
    return Math.min(this.runtime.monotonicMs() - this.#startMs, this.#ticks * SYNC_PROBE_TICK_MS);
  }

  stop(): void {
    this.#timer.cancel();
  }

  #tick(): Timer {
    this.#ticks += 1;
    return this.runtime.after(SYNC_PROBE_TICK_MS, () => (this.#timer = this.#tick()));
  }
}

export class SyncProbe {
  #samples: readonly Sample[] = [];
  #pending: Stopwatch | undefined;
  #warnedMs = -Infinity;
  #file: ProbeFile | undefined;
  #probing: Promise<void> = Promise.resolve();
  #timer: Timer;

  constructor(
    private readonly openFile: () => Promise<ProbeFile>,
    private readonly runtime: Runtime,
    private readonly logger: Pick<BrokerLogger, 'warn'>,
  ) {
    this.#timer = this.#probeLater();
  }

  /**
   * The duration of the fastest recent sync, so that a single slow sync is ignored. While a sync hangs, this is the time since it
   * began.
   */
  get latencyMs(): number {
    const nowMs = this.runtime.monotonicMs();
    const durations = this.#recent(nowMs).map(({ durationMs }) => durationMs);
    return Math.round(durations.length > 0 ? Math.min(...durations) : (this.#pending?.elapsedMs ?? 0));
  }

  /** Stops probing. It does not wait for a running sync, which may hang. */
  close(): void {
    this.#timer.cancel();
    this.#pending?.stop();
    this.#probing.then(() => this.#file?.close()).catch(() => undefined);
  }

  #recent(nowMs: number): readonly Sample[] {
    return this.#samples.filter(({ endMs }) => nowMs - endMs < SYNC_PROBE_WINDOW_MS);
  }

  #probeLater(wasSlow = false): Timer {
    return afterAligned(this.runtime, SYNC_PROBE_PERIOD_MS, () => {
      const isSlow = this.latencyMs >= SLOW_SYNC_MS;
      // A warning needs two slow readings in a row. After a start or a pause, the latency is based on a single sample, which may
      // be an outlier.
      if (isSlow && wasSlow) this.#warn();
      if (this.#pending === undefined) this.#probing = this.#probe();
      this.#timer = this.#probeLater(isSlow);
    });
  }

  async #probe(): Promise<void> {
    const stopwatch = (this.#pending = new Stopwatch(this.runtime));
    try {
      this.#file ??= await this.openFile();
      await this.#file.writeAndSync();
    } catch {
      // A full or failing disk is reported by the log, whose writes fail too.
    }
    const endMs = this.runtime.monotonicMs();
    this.#samples = [...this.#recent(endMs), { endMs, durationMs: stopwatch.elapsedMs }];
    stopwatch.stop();
    this.#pending = undefined;
  }

  #warn(): void {
    const nowMs = this.runtime.monotonicMs();
    if (nowMs - this.#warnedMs < SLOW_SYNC_WARNING_PERIOD_MS) return;
    this.#warnedMs = nowMs;
    const syncMs = this.latencyMs;
    this.logger.warn(
      { syncMs },
      `The disk of the data directory is slow: a sync takes at least ${syncMs} ms`,
    );
  }
}
