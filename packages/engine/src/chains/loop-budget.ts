/**
 * Limits how many steps a loop may take without reaching a wait state (ADR 266). The size of variables and the cost of
 * expressions do not affect the step count.
 */
import type { Key, ProcessInstanceValue } from '@grevy/protocol';
import {
  DEFAULT_LARGE_CHAIN_STEPS,
  DEFAULT_MAX_LOOP_BYTES,
  DEFAULT_MAX_LOOP_STEPS,
  type EngineLimits,
  MULTIPLYING_LOOP_COMMANDS,
  REPEATED_STEPS_PER_FINITE_STEP,
} from '../limits.js';

/** Describes the incidents with which a loop was stopped after it had used up its budget. */
interface LoopStop {
  readonly errorMessage: string;
  /** Maps each root process instance to the element instance that has the incident. */
  readonly stoppedElements: Map<Key, Key>;
}

export class LoopBudget {
  /** The ids of the repeated elements, by process id. */
  readonly elementIds = new Map<string, Set<string>>();
  finiteSteps = 0;
  repeatedSteps = 0;
  /** The number of this loop's commands that the scheduler has postponed. */
  postponedCommands = 0;
  stop: LoopStop | undefined;
  #bytes = 0;
  #isUsedUp = false;

  constructor(private readonly limits: EngineLimits) {}

  /** Whether the element belongs to a loop that has to stop. */
  stops({ bpmnProcessId, elementId }: ProcessInstanceValue): boolean {
    return this.#isUsedUp && this.elementIds.get(bpmnProcessId)?.has(elementId) === true;
  }

  repeat({ bpmnProcessId, elementId }: ProcessInstanceValue, steps: number): void {
    this.elementIds.set(
      bpmnProcessId,
      (this.elementIds.get(bpmnProcessId) ?? new Set<string>()).add(elementId),
    );
    this.repeatedSteps += steps;
    this.#isUsedUp ||= this.#loopSteps > (this.limits.maxLoopSteps ?? DEFAULT_MAX_LOOP_STEPS);
  }

  /**
   * Charges written bytes to the loop. An endless loop with large variables could fill the disk before it reaches its step limit.
   */
  write(bytes: number): void {
    const { maxLoopBytes = DEFAULT_MAX_LOOP_BYTES, maxLoopSteps = DEFAULT_MAX_LOOP_STEPS } = this.limits;
    this.#bytes += bytes;
    this.#isUsedUp ||= this.#bytes > maxLoopBytes * Math.max(1, maxLoopSteps / DEFAULT_MAX_LOOP_STEPS);
  }

  /**
   * Renews the budget that limits how long a BPMN loop may run without waiting. It is called when the loop consumes a buffered
   * message. That counts as a wait, because the loop would have waited if the message had come later.
   */
  renew(): void {
    this.finiteSteps = Math.max(this.finiteSteps, this.repeatedSteps / REPEATED_STEPS_PER_FINITE_STEP);
    this.#bytes = 0;
  }

  /**
   * Stops a BPMN loop that keeps producing more and more postponed commands, by marking its step budget as used up. Commands for
   * the items of a multi-instance activity do not count, because their number is finite. The partition calls this when it has too
   * many commands in memory.
   */
  stopIfMultiplying(): void {
    this.#isUsedUp ||=
      this.postponedCommands > MULTIPLYING_LOOP_COMMANDS + this.finiteSteps &&
      this.#loopSteps > (this.limits.largeChainSteps ?? DEFAULT_LARGE_CHAIN_STEPS);
  }

  get #loopSteps(): number {
    return this.repeatedSteps - this.finiteSteps * REPEATED_STEPS_PER_FINITE_STEP;
  }
}
