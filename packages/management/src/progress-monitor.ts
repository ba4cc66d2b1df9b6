/**
 * Detects work that makes no progress, logs it, and reports it through the readiness and health probes (ADR 35). A stall is
 * measured in failed checks rather than in elapsed time, so that a pause of the whole process raises no alarm.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import { afterAligned } from '@grevy/runtime';
import { CHECKS_UNTIL_STALLED, PROGRESS_CHECK_PERIOD_MS } from './limits.js';

export interface Stall {
  /** Identifies the stall from one check to the next, such as `Partition 2`. */
  readonly subject: string;
  /** The description of the stall. It completes a sentence that begins with `subject`. */
  readonly reason: string;
  /**
   * Whether the stall also fails the readiness probe. It is false if clients would be no better off with another server. A stall
   * always fails the health probe.
   */
  readonly affectsReadiness: boolean;
}

export interface ProgressMonitorOptions {
  /** Returns everything that makes no progress at the moment. */
  readonly check: () => readonly Stall[];
  readonly runtime: Pick<Runtime, 'after' | 'now'>;
  readonly logger: Readonly<Record<'info' | 'warn', (fields: object, message: string) => void>>;
}

export class ProgressMonitor {
  /** The number of consecutive checks that each subject has failed. */
  #failedChecks: ReadonlyMap<string, number> = new Map();
  #timer: Timer;

  constructor(private readonly options: ProgressMonitorOptions) {
    this.#timer = this.#checkLater();
  }

  get isReady(): boolean {
    return !this.#lasting().some(({ affectsReadiness }) => affectsReadiness);
  }

  /** One sentence for each stall that has lasted longer than a failover. */
  get stalls(): readonly string[] {
    return this.#lasting().map(({ subject, reason }) => `${subject} ${reason}`);
  }

  close(): void {
    this.#timer.cancel();
  }

  #lasting(): readonly Stall[] {
    return this.options.check().filter(({ subject }) => this.#checksOf(subject) >= CHECKS_UNTIL_STALLED);
  }

  #checksOf(subject: string): number {
    return this.#failedChecks.get(subject) ?? 0;
  }

  #checkLater(): Timer {
    return afterAligned(this.options.runtime, PROGRESS_CHECK_PERIOD_MS, () => this.#check());
  }

  #check(): void {
    const { check, logger } = this.options;
    const failedChecks = new Map<string, number>();
    for (const { subject, reason } of check()) {
      const checks = this.#checksOf(subject) + 1;
      failedChecks.set(subject, checks);
      if (checks % CHECKS_UNTIL_STALLED === 0) logger.warn({}, `${subject} ${reason}`);
    }
    for (const [subject, checks] of this.#failedChecks) {
      if (checks >= CHECKS_UNTIL_STALLED && !failedChecks.has(subject))
        logger.info({}, `${subject} is no longer stalled`);
    }
    this.#failedChecks = failedChecks;
    this.#timer = this.#checkLater();
  }
}
