/** How much a loop may repeat without waiting (ADR 266). Neither variables nor expressions change the number of its steps. */
import type { Key, ProcessInstanceValue } from '@grevy/protocol';
import {
  DEFAULT_LARGE_CHAIN_STEPS,
  DEFAULT_MAX_LOOP_BYTES,
  DEFAULT_MAX_LOOP_STEPS,
  type EngineLimits,
  MULTIPLYING_LOOP_COMMANDS,
  REPEATED_STEPS_PER_FINITE_STEP,
} from '../limits.js';

/** How a loop that has used up its budget is being stopped. */
interface LoopStop {
  readonly errorMessage: string;
  /** By root process instance: the element instance that has got the incident. */
  readonly stoppedElements: Map<Key, Key>;
}

export class LoopBudget {
  /** By process id: the ids of the elements that were repeated. */
  readonly elementIds = new Map<string, Set<string>>();
  finiteSteps = 0;
  repeatedSteps = 0;
  /** The commands of this loop that wait for a turn. The scheduler counts them. */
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

  /** An endless loop with large variables could fill the disk before it has taken all its steps. */
  write(bytes: number): void {
    const { maxLoopBytes = DEFAULT_MAX_LOOP_BYTES, maxLoopSteps = DEFAULT_MAX_LOOP_STEPS } = this.limits;
    this.#bytes += bytes;
    this.#isUsedUp ||= this.#bytes > maxLoopBytes * Math.max(1, maxLoopSteps / DEFAULT_MAX_LOOP_STEPS);
  }

  /** A loop that takes buffered messages would have waited for them, had they come later. */
  renew(): void {
    this.finiteSteps = Math.max(this.finiteSteps, this.repeatedSteps / REPEATED_STEPS_PER_FINITE_STEP);
    this.#bytes = 0;
  }

  /** For a partition that has too many commands in memory. The items of a multi-instance activity are no multiplication. */
  stopIfMultiplying(): void {
    this.#isUsedUp ||=
      this.postponedCommands > MULTIPLYING_LOOP_COMMANDS + this.finiteSteps &&
      this.#loopSteps > (this.limits.largeChainSteps ?? DEFAULT_LARGE_CHAIN_STEPS);
  }

  get #loopSteps(): number {
    return this.repeatedSteps - this.finiteSteps * REPEATED_STEPS_PER_FINITE_STEP;
  }
}
