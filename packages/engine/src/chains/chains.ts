/**
 * Creates and finds chains (ADR 266). A chain consists of all commands that one external command causes until the process waits,
 * and is used to detect endless loops. It has to be looked up when it continues at a timer or on another partition.
 */
import type { AnyRecord, ChainTrace, Key } from '@grevy/protocol';
import type { EngineEnvironment } from '../kernel/environment.js';
import { MAX_REMEMBERED_CHAINS, MAX_REMEMBERED_DUE_TIMERS, MAX_REMEMBERED_STOPS } from '../limits.js';
import { Chain } from './chain.js';
import { isRemedy } from './command-kinds.js';
import { RecentMap } from './recent-map.js';

/** A chain id has the partition in its low bits, and as many bits of a log position as fit into a safe integer. */
const PARTITION_RANGE = 2 ** 13;
const POSITION_RANGE = 2 ** 40;

export class Chains {
  readonly #byId = new RecentMap<number, Chain>(MAX_REMEMBERED_CHAINS);
  readonly #byDueTimer = new RecentMap<Key, Chain>(MAX_REMEMBERED_DUE_TIMERS);
  readonly #byStop = new RecentMap<string, Chain>(MAX_REMEMBERED_STOPS);

  constructor(
    private readonly engine: { readonly environment: Pick<EngineEnvironment, 'partitionId' | 'limits'> },
  ) {}

  /**
   * Returns the chain to which a command from a client or a scheduled check belongs. That is a new chain, unless the command
   * triggers a timer that was already due when it was created.
   */
  of(command: AnyRecord): Chain {
    const ofTimer = command.valueType === 'TIMER' ? this.#byDueTimer.take(command.key) : undefined;
    return ofTimer ?? this.begin(command.position, isRemedy(command));
  }

  begin(position: number, isOfRemedy = false): Chain {
    const { partitionId, limits } = this.engine.environment;
    return new Chain((position % POSITION_RANGE) * PARTITION_RANGE + partitionId, limits, isOfRemedy);
  }

  /** Returns the chain (a sequence of commands with a shared step budget) that a command from another partition continues. */
  arrived(trace: ChainTrace): Chain {
    const chain = this.#byId.get(trace.id) ?? new Chain(trace.id, this.engine.environment.limits);
    this.#byId.set(trace.id, chain);
    chain.arrived(trace);
    return chain;
  }

  /**
   * Makes a timer that is already due at its creation continue the chain of commands that created it. Such a timer does not
   * really wait, so it does not end the chain.
   */
  continueAtTimer(timerKey: Key, chain: Chain): void {
    this.#byDueTimer.set(timerKey, chain);
  }

  /**
   * Returns the chain (a sequence of commands with a shared step budget) for a loop that resumes after it was stopped as endless.
   * One stop can raise several incidents with the same message. These share one new chain, so that resolving all of them does not
   * multiply the loop's budget.
   */
  resumed(errorMessage: string, position: number): Chain {
    const chain = this.#byStop.get(errorMessage) ?? this.begin(position);
    this.#byStop.set(errorMessage, chain);
    return chain;
  }
}
