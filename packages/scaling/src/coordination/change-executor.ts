/**
 * Executes the pending change of the cluster's configuration, and keeps the NATS streams on the brokers that the configuration
 * assigns to them (ADR 165). It runs on the leader of partition 1.
 */
import type { Runtime, Timer } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { ChangeStep } from '../configuration/change-step.js';
import type { ClusterConfiguration, PendingChange } from '../configuration/cluster-configuration.js';
import { nextVersion, withChangeEnded } from '../configuration/edits.js';
import { brokerOf, isChanging, movedPartitions } from '../configuration/queries.js';
import { STEP_POLL_MS, STREAM_CHECK_PERIOD_MS, WAIT_LOG_PERIOD_MS } from '../limits.js';
import { applyStep } from '../planning/apply-step.js';
import { formatStep } from '../planning/messages.js';
import { removalOf } from '../planning/steps.js';
import type { ConfigurationStore } from './configuration-store.js';
import { isUp } from './observations.js';
import type { ClusterActions } from './ports.js';
import { edited, StepAttempt, type Outcome } from './step-attempt.js';

export interface ExecutorOptions {
  readonly store: ConfigurationStore;
  readonly actions: ClusterActions;
  /** Whether this broker leads partition 1. */
  isLeader(): boolean;
  readonly runtime: Runtime;
  readonly logger: {
    info(fields: object, message: string): void;
    warn(fields: object, message: string): void;
  };
}

export class ChangeExecutor {
  readonly #stopListening: () => void;
  #timer: Timer | undefined;
  #logTimer: Timer | undefined;
  #isRunning = false;
  #isClosed = false;
  #waitingFor: string | undefined;
  #streamChecks = 0;

  constructor(private readonly options: ExecutorOptions) {
    this.#stopListening = options.store.onChange(() => {
      if (!this.#isRunning) this.#schedule(0);
    });
    this.#schedule(0);
  }

  /** What the current step is waiting for; undefined when it is not waiting. */
  get waitingFor(): string | undefined {
    return this.#waitingFor;
  }

  close(): void {
    this.#isClosed = true;
    this.#stopListening();
    this.#timer?.cancel();
    this.#stopWaiting();
  }

  get #isActive(): boolean {
    return !this.#isClosed && this.options.isLeader();
  }

  /**
   * Schedules the next attempt. A broker that is not the leader keeps its timer too, so that it notices when it becomes the
   * leader.
   * @param delayMs the delay to use while the cluster is changing
   */
  #schedule(delayMs: number): void {
    const { store, runtime } = this.options;
    const hasWork = isChanging(store.current);
    if (hasWork && this.#isActive) this.#logTimer ??= this.#logWaitLater(1);
    else this.#stopWaiting();
    this.#timer?.cancel();
    if (this.#isClosed || (!hasWork && movedPartitions(store.current).length === 0)) return;
    this.#timer = runtime.after(hasWork ? delayMs : STREAM_CHECK_PERIOD_MS, () => void this.#run());
  }

  async #run(): Promise<void> {
    this.#isRunning = true;
    let hasStored = false;
    try {
      hasStored = await this.#attempt();
    } catch (error) {
      this.#waitingFor = `a retry after an error: ${messageOf(error)}`;
    }
    this.#isRunning = false;
    this.#schedule(hasStored ? 0 : STEP_POLL_MS);
  }

  /** Makes one attempt to progress. Returns whether a new version of the configuration was stored. */
  async #attempt(): Promise<boolean> {
    const { store, actions, runtime } = this.options;
    if (!this.#isActive) return false;
    const stored = await store.read();
    const isCurrent = async () => (await store.read()).version === stored.version && this.#isActive;
    const attempt = new StepAttempt(stored, actions, isCurrent);
    const outcome = await (stored.pendingChange === undefined
      ? this.#correct(stored, attempt)
      : this.#continueChange(stored, stored.pendingChange, attempt));
    if (outcome?.kind !== 'edited') {
      this.#waitingFor = outcome?.waitingFor;
      return false;
    }
    const next = nextVersion(stored, outcome.configuration, runtime.now());
    if (this.#isClosed || !(await store.write(next))) return false;
    this.#stopWaiting();
    this.#logProgress(stored.pendingChange, next.pendingChange);
    return true;
  }

  async #continueChange(
    stored: ClusterConfiguration,
    change: PendingChange,
    attempt: StepAttempt,
  ): Promise<Outcome> {
    const { actions, runtime } = this.options;
    const [step, ...pending] = change.pending;
    if (step !== undefined) {
      const outcome = await attempt.run(step);
      if (outcome !== undefined) return outcome;
      const completed = [...change.completed, { step, completedAt: runtime.now() }];
      return edited({ ...applyStep(stored, step), pendingChange: { ...change, completed, pending } });
    }
    // Rebalancing must wait until all running brokers know the new priorities.
    const up = actions.observe().map(({ brokerId }) => brokerId);
    const behind = attempt.awaitVersion(up.filter((id) => brokerOf(stored, id) !== undefined));
    if (behind !== undefined) return behind;
    actions.rebalance();
    return edited(withChangeEnded(stored, 'COMPLETED', runtime.now()));
  }

  /**
   * Cleans up after earlier cluster changes. It finishes a step that a cancelled change has left half done. It also moves a
   * partition's NATS stream back to its configured brokers, in case a former coordinator has moved it.
   */
  async #correct(stored: ClusterConfiguration, attempt: StepAttempt): Promise<Outcome | undefined> {
    const broker = stored.brokers.find(({ state }) => state !== 'ACTIVE');
    if (broker !== undefined) {
      const step: ChangeStep =
        broker.state === 'JOINING'
          ? { operation: 'BROKER_ADD', brokerId: broker.id }
          : removalOf(broker.id, isUp(this.options.actions.observe(), broker.id));
      return (await attempt.run(step)) ?? edited(applyStep(stored, step));
    }
    const moving = stored.partitions.find(({ previousPlacement }) => previousPlacement !== undefined);
    if (moving !== undefined) return attempt.finishMove(moving);
    const moved = movedPartitions(stored);
    const partition = moved[(this.#streamChecks += 1) % moved.length];
    return partition && attempt.place(partition);
  }

  #logProgress(before: PendingChange | undefined, after: PendingChange | undefined): void {
    if (before === undefined || before.pending.length === after?.pending.length) return;
    const [step] = before.pending;
    this.options.logger.info(
      { changeId: before.id },
      step === undefined
        ? `Change ${before.id} is complete`
        : `${positionOf(before)} is done: ${formatStep(step)}`,
    );
  }

  /** Logs periodically what the step is waiting for. This uses a separate timer, because an action may hang. */
  #logWaitLater(periods: number): Timer {
    const { store, runtime, logger } = this.options;
    return runtime.after(WAIT_LOG_PERIOD_MS, () => {
      const { pendingChange } = store.current;
      const [step] = pendingChange?.pending ?? [];
      const subject =
        pendingChange && step ? `${positionOf(pendingChange)} (${formatStep(step)})` : 'The end of a change';
      const seconds = (periods * WAIT_LOG_PERIOD_MS) / 1000;
      logger.warn(
        { changeId: pendingChange?.id },
        `${subject} has been waiting for ${seconds} s for ${this.#waitingFor ?? 'a response'}`,
      );
      this.#logTimer = this.#logWaitLater(periods + 1);
    });
  }

  #stopWaiting(): void {
    this.#logTimer?.cancel();
    this.#logTimer = undefined;
    this.#waitingFor = undefined;
  }
}

function positionOf({ id, completed, pending }: PendingChange): string {
  return `Step ${completed.length + 1} of ${completed.length + pending.length} of change ${id}`;
}
