/**
 * Delays the response to a resume command until the process instance has caught up on what it missed while suspended (ADR 106).
 * Until then, some of its message subscriptions may be closed. If the response came earlier, the client could publish a message
 * without a time to live, and that message would be lost.
 */
import type { EngineResponse, EngineState } from '@grevy/engine';
import type { AnyRecord, Key, Runtime, Timer } from '@grevy/protocol';
import { DISTRIBUTION_TIMEOUT_MS } from '../limits.js';

export interface ResumptionWaitEvents {
  respond(response: EngineResponse, position: number): void;
  /**
   * Called if reading the engine's state fails, because an entity that was evicted from memory cannot be loaded from the
   * checkpoint.
   */
  failed(error: unknown): void;
}

interface DelayedResponse {
  readonly response: EngineResponse;
  readonly position: number;
  readonly rootKey: Key;
  readonly timer: Timer;
}

export class ResumptionWait {
  readonly #delayed = new Set<DelayedResponse>();

  constructor(
    private readonly state: EngineState,
    private readonly runtime: Pick<Runtime, 'after'>,
    private readonly events: ResumptionWaitEvents,
  ) {}

  /** Takes a response whose command is committed, and passes it on now or later. */
  add(response: EngineResponse, position: number): void {
    const isResumption =
      response.kind === 'accepted' &&
      response.record.valueType === 'PROCESS_INSTANCE_SUSPENSION' &&
      response.record.intent === 'RESUMED';
    const rootKey = isResumption ? this.#runningCatchUp(response.record.key) : undefined;
    if (rootKey === undefined) return this.events.respond(response, position);
    // Catching up may need another partition, which could be down. The instance is resumed anyway, so the response is sent after
    // a timeout at the latest.
    const timer = this.runtime.after(DISTRIBUTION_TIMEOUT_MS, () => this.#release(delayed));
    const delayed = { response, position, rootKey, timer };
    this.#delayed.add(delayed);
  }

  /** Sends the responses whose wait these committed commands have ended. */
  commandsProcessed(commands: readonly AnyRecord[]): void {
    if (this.#delayed.size === 0 || !commands.some(({ valueType }) => valueType === 'CATCH_UP')) return;
    for (const delayed of this.#delayed)
      if (this.#runningCatchUp(delayed.rootKey) === undefined) this.#release(delayed);
  }

  /**
   * Sends all delayed responses at once when this leader stops. The instances are resumed in any case, because the next leader
   * finishes the remaining work.
   */
  stop(): void {
    for (const delayed of this.#delayed) this.#release(delayed);
  }

  #release(delayed: DelayedResponse): void {
    this.#delayed.delete(delayed);
    delayed.timer.cancel();
    this.events.respond(delayed.response, delayed.position);
  }

  /**
   * After a suspended instance is resumed, its call hierarchy catches up on the timers and commands that it has missed. This
   * returns the key of the root instance while that is still going on, and otherwise undefined.
   */
  #runningCatchUp(processInstanceKey: Key): Key | undefined {
    try {
      return this.state.catchUps.table.get(this.state.rootOf(processInstanceKey))?.rootKey;
    } catch (error) {
      this.events.failed(error);
      return undefined;
    }
  }
}
