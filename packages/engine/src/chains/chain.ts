/**
 * A chain is all the work that one external command causes without waiting, measured in steps (ADR 266). Only the leader tracks
 * chains.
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
  /** Whether the chain has published a message, so that a message that it consumes may be its own. */
  publishesMessages = false;
  /** Whether the chain has grown so large that it must take turns with other work. */
  isLarge = false;
  /** Whether the chain loops or has costly expressions. If so, the scheduler may postpone any of its element commands. */
  isDemanding = false;
  /**
   * The chain's loop tracking. It is created only when the chain is large or has filled a batch, so that ordinary work stays
   * cheap.
   */
  loops: ChainLoops | undefined;
  #steps = 0;

  constructor(
    private readonly id: number,
    private readonly limits: EngineLimits,
    /** Whether the chain cancels or suspends a process instance. */
    readonly isRemedy = false,
  ) {}

  get trace(): ChainTrace {
    const { id, publishesMessages } = this;
    return { id, publishesMessages, finiteSteps: 0, repeatedSteps: 0, ...this.loops?.trace };
  }

  /**
   * Continues the chain when one of its commands arrives from another partition. `trace` is the state that the chain had there.
   */
  arrived(trace: ChainTrace): void {
    this.#steps += STEP_COSTS.stepsPerDelivery;
    this.publishesMessages ||= trace.publishesMessages;
    this.loops?.arrived(trace);
  }

  /** Adds a batch that has been applied to the state. */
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
 * Whether a batch looks like a loop that multiplies its tokens: many of its activations are repetitions, and it leaves many
 * follow-up commands on the log. Each of these would fill another batch, and together they would delay client requests.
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
