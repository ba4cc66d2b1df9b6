/** Repeats the step of an exporter, sends its messages, backs off after failures, and reports when the exporter is blocked. */
import type { ExporterController } from '@grevy/exporter-api';
import type { Runtime } from '@grevy/protocol';
import { backoffMs } from '@grevy/protocol/backoff';
import { messageOf } from '@grevy/protocol/message-of';
import { withTimeout } from '@grevy/runtime';
import { requestedPauseMs } from '@grevy/runtime/outgoing';
import type { Message } from '../channels/channel.js';
import { CLOSE_GRACE_MS, FAILURE_BACKOFF, FAILURES_BEFORE_BLOCKED } from '../limits.js';
import type { DeliveryReport } from './delivery-report.js';

export interface DeliveryLoopOptions {
  readonly controller: ExporterController;
  readonly report: DeliveryReport;
  readonly runtime: Runtime;
}

export class DeliveryLoop {
  readonly #abort = new AbortController();
  #running: Promise<void> | undefined;
  /** Consecutive failures of any kind. */
  #failures = 0;
  /** The channel's consecutive failures since its last success. They are not reset when the backlog becomes empty. */
  #channelFailures: { readonly count: number; readonly reason: string } | undefined;
  #sentCount = 0;
  #lastFailure: string | undefined;
  /** The attempts with the outcome `failed` since the last sent message. They are reset when no notification is waiting. */
  #failedAttempts: { readonly count: number; readonly reason: string } | undefined;
  #isStopping = false;
  /** Ends the current sleep. */
  #wake: () => void = () => undefined;

  constructor(private readonly options: DeliveryLoopOptions) {}

  /** Aborts when the loop has stopped. */
  get signal(): AbortSignal {
    return this.#abort.signal;
  }

  get isStopping(): boolean {
    return this.#isStopping;
  }

  /** The reason why the last step failed, or undefined if it succeeded. */
  get lastFailure(): string | undefined {
    return this.#lastFailure;
  }

  get isChannelDown(): boolean {
    return (this.#channelFailures?.count ?? 0) >= FAILURES_BEFORE_BLOCKED;
  }

  /** Whether the channel is down, or has answered several messages in a row with a failure. */
  get isBlocked(): boolean {
    return this.isChannelDown || (this.#failedAttempts?.count ?? 0) >= FAILURES_BEFORE_BLOCKED;
  }

  get sentCount(): number {
    return this.#sentCount;
  }

  /**
   * Starts the loop.
   * @param step does one round of work, and returns the delay before the next
   */
  start(step: () => Promise<number>, countWaiting: () => number): void {
    this.#running = this.#run(step, countWaiting);
  }

  /** Takes the next step now, unless the loop is backing off. */
  wake(): void {
    if (this.#failures === 0) this.#wake();
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    this.#wake();
    const grace = this.options.runtime.after(CLOSE_GRACE_MS, () => this.#abort.abort());
    await this.#running;
    grace.cancel();
    this.#abort.abort();
  }

  /**
   * Returns whether the message was sent or rejected for good, and so needs no further attempt.
   * @throws when the channel fails for all recipients
   */
  async send(notificationId: string, { recipient, loggedAs = recipient, send }: Message): Promise<boolean> {
    const outcome = await this.useChannel(send);
    if (outcome.kind === 'sent') this.#sentCount += 1;
    if (outcome.kind === 'failed')
      this.#failedAttempts = { count: (this.#failedAttempts?.count ?? 0) + 1, reason: outcome.reason };
    this.recover(outcome.kind === 'sent');
    this.options.report.attempted(notificationId, loggedAs, outcome);
    return outcome.kind === 'sent' || outcome.kind === 'rejected';
  }

  /** Runs an operation on the channel and counts its failures. Only a successful operation ends the channel's outage. */
  async useChannel<Result>(use: (signal: AbortSignal) => Promise<Result>): Promise<Result> {
    try {
      const result = await use(this.signal);
      this.#channelFailures = undefined;
      return result;
    } catch (error) {
      this.#channelFailures = { count: (this.#channelFailures?.count ?? 0) + 1, reason: messageOf(error) };
      throw error;
    }
  }

  /** Marks the exporter as blocked until a message is sent or no message is waiting. */
  block(reason: string): void {
    this.#failedAttempts = { count: FAILURES_BEFORE_BLOCKED, reason };
  }

  /**
   * Resets the failures after a successful step, and updates whether the exporter is blocked.
   * @param forgetsFailedAttempts true if a message was sent, or no message is waiting
   */
  recover(forgetsFailedAttempts: boolean): void {
    if (forgetsFailedAttempts) this.#failedAttempts = undefined;
    this.#failures = 0;
    this.#lastFailure = undefined;
    const { count = 0, reason } = (this.isChannelDown ? this.#channelFailures : this.#failedAttempts) ?? {};
    this.options.controller.reportBlocked?.(count >= FAILURES_BEFORE_BLOCKED ? reason : undefined);
  }

  async #run(step: () => Promise<number>, countWaiting: () => number): Promise<void> {
    while (!this.#isStopping) {
      const delayMs = await step().catch((error: unknown) =>
        Math.max(this.#fail(messageOf(error)), requestedPauseMs(error)),
      );
      this.options.report.waiting(countWaiting());
      if (delayMs > 0) await this.#sleep(delayMs);
    }
  }

  /** Records a failed step, and returns the backoff before the next step. */
  #fail(reason: string): number {
    if (this.#isStopping) return 0;
    this.#failures += 1;
    this.#lastFailure = reason;
    this.options.report.failed(reason);
    if (this.#failures >= FAILURES_BEFORE_BLOCKED || this.isChannelDown)
      this.options.controller.reportBlocked?.(reason);
    return backoffMs(this.#failures - 1, FAILURE_BACKOFF.firstMs, FAILURE_BACKOFF.maxMs);
  }

  async #sleep(delayMs: number): Promise<void> {
    if (this.#isStopping) return;
    const woken = new Promise<void>((resolve) => (this.#wake = resolve));
    await withTimeout(woken, this.options.runtime, delayMs);
  }
}
