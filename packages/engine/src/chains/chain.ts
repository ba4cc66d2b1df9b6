/**
 * A chain consists of an external command and all follow-up commands that it causes until the process waits. Its work is measured
 * in steps (ADR 266). Only the leader tracks chains.
 */
import type { AnyRecord, ChainTrace } from '@grevy/protocol';
import {
  DEFAULT_LARGE_CHAIN_STEPS,
  DEFAULT_MAX_LOOP_STEPS,
  type EngineLimits,
  MULTIPLYING_BATCH,
  STEP_COSTS,
} from '../limits.js';
import type { EngineState } from '../state/engine-state.js';
import { ChainLoops } from './chain-loops.js';
import { Repetitions } from './repetitions.js';

export class Chain {
  /**
   * Whether this chain of follow-up commands has published a message. If so, a message that the chain consumes later may come
   * from the chain itself, and not from a client.
   */
  publishesMessages = false;
  /** Whether this chain of follow-up commands has done so much work that it must take turns with other commands. */
  isLarge = false;
  /**
   * Whether this chain of follow-up commands runs a loop or evaluates costly expressions. If so, the scheduler may postpone its
   * commands for BPMN elements in favour of other work.
   */
  isDemanding = false;
  /**
   * Tracks the process loops in this chain of follow-up commands. It is created only when the chain is large or has filled a
   * batch, so that ordinary commands do not pay for it.
   */
  loops: ChainLoops | undefined;
  #steps = 0;

  constructor(
    private readonly id: number,
    private readonly limits: EngineLimits,
    /** Whether this chain of follow-up commands comes from a request to cancel or suspend a process instance. */
    readonly isRemedy = false,
  ) {}

  get trace(): ChainTrace {
    const { id, publishesMessages } = this;
    return { id, publishesMessages, finiteSteps: 0, repeatedSteps: 0, ...this.loops?.trace };
  }

  /**
   * Continues this chain of follow-up commands when one of its commands arrives from another partition.
   * @param trace the state that the chain had on the sending partition
   */
  arrived(trace: ChainTrace): void {
    this.#steps += STEP_COSTS.stepsPerDelivery;
    this.publishesMessages ||= trace.publishesMessages;
    this.loops?.arrived(trace);
  }

  /**
   * Adds the cost of a processed batch to this chain of follow-up commands, and updates the flags `isLarge` and `isDemanding`.
   * The scheduler uses these flags to give other commands a turn.
   */
  charge(steps: number, records: readonly AnyRecord[], state: EngineState): void {
    const { largeChainSteps = DEFAULT_LARGE_CHAIN_STEPS, maxLoopSteps = DEFAULT_MAX_LOOP_STEPS } =
      this.limits;
    const isFullBatch = steps > this.limits.maxCommandsInBatch;
    this.#steps += steps;
    if (!this.isLarge) {
      this.isDemanding ||= isFullBatch && multipliesInLoop(records, state);
      this.isLarge = this.isDemanding || this.#steps > Math.min(largeChainSteps, maxLoopSteps);
    }
    if (this.isLarge || isFullBatch) this.loops ??= new ChainLoops(this.limits);
    if (this.loops === undefined) return;
    this.loops.charge(records, state, !this.publishesMessages);
    this.isDemanding ||= this.isLarge && this.loops.loopSteps > largeChainSteps;
  }
}

/**
 * Returns whether a batch looks like a loop that multiplies its tokens: it activates many elements repeatedly, and leaves many
 * follow-up commands unprocessed. Each of those commands could fill another batch, which would delay client requests.
 */
function multipliesInLoop(records: readonly AnyRecord[], state: EngineState): boolean {
  const left = records.filter(
    ({ recordType, processedInBatch }) => recordType === 'COMMAND' && !processedInBatch,
  );
  if (left.length < MULTIPLYING_BATCH.leftCommands) return false;
  const repetitions = new Repetitions();
  const areRepeated = records.flatMap(({ valueType, intent, key, value }) =>
    valueType === 'PROCESS_INSTANCE' && intent === 'ELEMENT_ACTIVATING'
      ? repetitions.activate(key, value, state)
      : [],
  );
  return areRepeated.filter(Boolean).length > areRepeated.length * MULTIPLYING_BATCH.repeatedShare;
}
