/**
 * Decides which command of the log is processed next (ADR 266). A chain is all the commands that follow from one external
 * command. Invariants:
 * 1. Commands leave the main queue in log order, and are then either processed or postponed.
 * 2. Only commands on BPMN elements are postponed, and only in large chains. Those of one chain keep their order.
 */
import { type Chain, type Engine, isElementCommand, type LoopBudget } from '@grevy/engine';
import { invariant, type AnyRecord } from '@grevy/protocol';
import {
  MAX_POSTPONED_COMMANDS,
  MAX_POSTPONED_REST_MS,
  POSTPONED_REST_SHARE,
  STEPS_PER_POSTPONED_STEP,
  TURN_MS,
} from '../limits.js';
import { Fifo, type LoggedCommand } from './command-queue.js';
import { PostponedCommands } from './postponed-commands.js';

/** The commands on the log that have not been processed. Each list is in log order. */
export interface UnprocessedCommands {
  readonly postponed: Iterable<AnyRecord>;
  readonly queued: Iterable<Pick<LoggedCommand, 'record' | 'requestId'>>;
}

interface PostponedCommand extends LoggedCommand {
  readonly budget: LoopBudget | undefined;
}

export class CommandScheduler {
  readonly #queue = new Fifo<LoggedCommand>();
  readonly #postponed = new PostponedCommands();
  readonly #queuesOfChains = new Map<Chain, Fifo<PostponedCommand>>();
  /**
   * The command chains that cancel or suspend process instances and still have postponed commands. The chains take turns in this
   * order.
   */
  readonly #remedies = new Fifo<Chain>();
  readonly #others = new Fifo<Chain>();
  #remedyCommands = 0;
  #queuedFollowUps = 0;
  /** The number of processing steps that the main command queue may still take before a postponed command gets its turn. */
  #leadSteps = 0;
  #isPostponedRunning = false;
  #restsUntilMs: number | undefined;

  /**
   * Takes over the unprocessed commands of the previous leader. It is unknown which client command each follow-up command stems
   * from, so they all count as one chain of commands.
   */
  constructor(
    private readonly engine: Engine,
    { postponed, queued }: UnprocessedCommands,
    position: number,
  ) {
    const inherited = engine.chains.begin(position);
    for (const record of postponed) this.#postpone({ record, chain: inherited, keepsPlace: false });
    const keepsPlace = this.#postponed.size === 0;
    inherited.isLarge = !keepsPlace;
    for (const { record, requestId } of queued) {
      const chain = record.sourceRecordPosition >= 0 ? inherited : engine.chains.of(record);
      this.push({ record, chain, keepsPlace, requestId });
    }
  }

  /** The main queue, which has the logged commands that have not been postponed. They are processed before any new command. */
  get queued(): Pick<Fifo<LoggedCommand>, 'length' | 'first' | 'last'> {
    return this.#queue;
  }

  get queuedFollowUps(): number {
    return this.#queuedFollowUps;
  }

  get postponed(): Pick<PostponedCommands, 'size' | 'oldestPosition'> {
    return this.#postponed;
  }

  get postponedChains(): number {
    return this.#queuesOfChains.size;
  }

  get hasRemedy(): boolean {
    return this.#remedyCommands > 0;
  }

  /** Whether a postponed command could be processed now. */
  get hasPostponedWork(): boolean {
    return this.#queuesOfChains.size > 0 && this.#restsUntilMs === undefined;
  }

  /**
   * Returns the milliseconds until the postponed commands may continue after a pause. It returns Infinity if they are not paused,
   * meaning that the caller needs no timer for them.
   */
  restMs(monotonicMs: number): number {
    return Math.max((this.#restsUntilMs ?? Infinity) - monotonicMs, 0);
  }

  /** Pauses the postponed commands for `TURN_MS`, unless a command that cancels or suspends an instance is waiting. */
  rest(monotonicMs: number): void {
    if (this.postponedChains > 0 && !this.hasRemedy)
      this.#restsUntilMs = Math.max(this.#restsUntilMs ?? 0, monotonicMs + TURN_MS);
  }

  push(command: LoggedCommand): void {
    const { last } = this.#queue;
    // The order is asserted only if this leader has written the previous command. Other commands get their positions from the
    // log's files, so a wrong order would mean bad data, and not a programming error.
    if (last?.loggedMs !== undefined)
      invariant(command.record.position > last.record.position, 'Commands must be queued in log order');
    this.#queue.push(command);
    if (command.record.sourceRecordPosition >= 0) this.#queuedFollowUps += 1;
    if (command.chain.isRemedy) this.#remedyCommands += 1;
  }

  /**
   * Removes and returns the command that is to be processed next.
   * @param onlyRemedies if true, only cancellations and suspensions are taken from the postponed commands
   */
  next(monotonicMs: number, onlyRemedies: boolean): LoggedCommand | undefined {
    if (this.restMs(monotonicMs) === 0) this.#restsUntilMs = undefined;
    for (let first = this.#queue.first; first && this.#isToBePostponed(first); first = this.#queue.first) {
      this.#shift();
      this.#postpone(first);
    }
    const isDue = this.hasPostponedWork && (this.#queue.length === 0 || this.#leadSteps <= 0);
    const postponed = isDue ? this.#nextPostponed(onlyRemedies) : undefined;
    this.#isPostponedRunning = postponed !== undefined;
    const command = postponed ?? this.#shift();
    if (command?.chain.isRemedy === true) this.#remedyCommands -= 1;
    return command;
  }

  /**
   * Records how much work the command from the last call of `next` took, which decides whose turn is next.
   * @param turnMs how long the partition has been processing without yielding to the event loop
   */
  processed(chain: Chain, steps: number, turnMs: number, monotonicMs: number): void {
    this.#leadSteps = this.#isPostponedRunning ? steps * STEPS_PER_POSTPONED_STEP : this.#leadSteps - steps;
    // If a large chain of commands has kept the partition busy for longer than `TURN_MS`, the postponed commands pause briefly.
    // This keeps the broker responsive. A client's request needs several rounds of the event loop, and without the pause each
    // round would be delayed by `TURN_MS`.
    if (chain.isLarge && turnMs > TURN_MS)
      this.#restsUntilMs = monotonicMs + Math.min(turnMs * POSTPONED_REST_SHARE, MAX_POSTPONED_REST_MS);
  }

  clear(): void {
    for (const each of [this.#queue, this.#queuesOfChains, this.#remedies, this.#others]) each.clear();
    this.#remedyCommands = this.#queuedFollowUps = 0;
  }

  #shift(): LoggedCommand | undefined {
    const command = this.#queue.shift();
    if (command !== undefined && command.record.sourceRecordPosition >= 0) this.#queuedFollowUps -= 1;
    return command;
  }

  #isToBePostponed({ record, chain, keepsPlace }: LoggedCommand): boolean {
    return (chain.isDemanding || (chain.isLarge && !keepsPlace)) && isElementCommand(record);
  }

  #postpone(command: LoggedCommand): void {
    const { chain, record } = command;
    invariant(isElementCommand(record), 'Only element commands may be postponed');
    const queue = this.#queuesOfChains.get(chain) ?? new Fifo();
    if (queue.length === 0) {
      this.#queuesOfChains.set(chain, queue);
      (chain.isRemedy ? this.#remedies : this.#others).push(chain);
    }
    const budget = this.#budgetOf(command);
    queue.push({ ...command, budget });
    this.#postponed.add(record);
    if (budget === undefined) return;
    budget.postponedCommands += 1;
    if (this.#postponed.size > MAX_POSTPONED_COMMANDS) budget.stopIfMultiplying();
  }

  #budgetOf({ chain, record: { value } }: LoggedCommand): LoopBudget | undefined {
    return 'processInstanceKey' in value
      ? chain.loops?.budgetOf(value.processInstanceKey, this.engine.state)
      : undefined;
  }

  #nextPostponed(onlyRemedies: boolean): LoggedCommand | undefined {
    const chains = onlyRemedies || this.#remedies.length > 0 ? this.#remedies : this.#others;
    const chain = chains.shift();
    const queue = chain && this.#queuesOfChains.get(chain);
    const command = queue?.shift();
    if (command === undefined) return undefined;
    this.#postponed.remove(command.record.position);
    if (command.budget !== undefined) command.budget.postponedCommands -= 1;
    if (queue?.length === 0) this.#queuesOfChains.delete(command.chain);
    else chains.push(command.chain);
    return command;
  }
}
