/**
 * Detects endless loops in a chain, which is a command with all its follow-up commands (ADR 266). Each repeated step is charged
 * to a step budget of its call hierarchy. Processes that start each other in a cycle share one budget, because each single
 * instance may be too short to exceed a budget of its own.
 */
import {
  type AnyRecord,
  type ChainTrace,
  type Key,
  measureRecordSize,
  type ProcessInstanceValue,
} from '@grevy/protocol';
import {
  type EngineLimits,
  LOOP_STEPS,
  MAX_OBSERVED_HIERARCHIES,
  REPEATED_STEPS_PER_FINITE_STEP,
  STEP_COSTS,
  UNOBSERVED_HIERARCHY_STEPS,
} from '../limits.js';
import type { EngineState } from '../state/engine-state.js';
import { LoopBudget } from './loop-budget.js';
import { RecentMap } from './recent-map.js';
import { Repetitions } from './repetitions.js';
import { type RootInstance, RootInstances } from './root-instances.js';
import { StartGraph } from './start-graph.js';

interface Hierarchy {
  readonly budget: LoopBudget;
  readonly repetitions: Repetitions;
}

interface StartSubscription {
  readonly value: { readonly processDefinitionKey: Key };
}

type StartsTrace = Pick<ChainTrace, 'finiteSteps' | 'repeatedSteps' | 'starts'>;

export class ChainLoops {
  /**
   * The tracked call hierarchies, by root instance key. To save memory, an entry is only a step count until the hierarchy has
   * taken many steps, because one signal can advance very many hierarchies.
   */
  readonly #hierarchies = new RecentMap<Key, Hierarchy | number>(MAX_OBSERVED_HIERARCHIES);
  readonly #roots = new RootInstances();
  readonly #starts = new StartGraph();
  readonly #budgetOfStarts: LoopBudget;
  /** The lowest key of the instances that this chain has started. Keys ascend, so any lower key predates the chain. */
  #firstStartedKey = Infinity;
  /**
   * The loop budget to which the latest element activation was charged, or undefined if that activation was not part of a loop.
   * The records and the commands to other partitions that follow the activation are charged to the same budget.
   */
  #repeating: LoopBudget | undefined;
  #loopSteps = 0;

  constructor(private readonly limits: EngineLimits) {
    this.#budgetOfStarts = new LoopBudget(limits);
  }

  /**
   * The number of steps that all loops in this chain of commands have taken. Steps that are covered by the allowance for one-time
   * work are not counted.
   */
  get loopSteps(): number {
    return this.#loopSteps;
  }

  get trace(): StartsTrace {
    const { finiteSteps, repeatedSteps } = this.#budgetOfStarts;
    return {
      finiteSteps: Math.ceil(finiteSteps),
      repeatedSteps: Math.ceil(repeatedSteps),
      starts: this.#starts.edges,
    };
  }

  /**
   * Merges the loop counters of a command from another partition into the counters of this chain of commands. Counters only grow,
   * so the higher value is the newer one.
   */
  arrived({ finiteSteps, repeatedSteps, starts = [] }: StartsTrace): void {
    const budget = this.#budgetOfStarts;
    const deliverySteps = this.#repeating === budget ? STEP_COSTS.stepsPerDelivery : 0;
    budget.finiteSteps = Math.max(budget.finiteSteps, finiteSteps);
    budget.repeatedSteps = Math.max(budget.repeatedSteps, repeatedSteps) + deliverySteps;
    this.#loopSteps += deliverySteps;
    for (const edge of starts) this.#starts.add(edge);
  }

  /**
   * Records that a process instance throws a message or a signal that triggers these start events. This extends a graph of which
   * process starts which other process. A cycle in that graph may be an endless loop.
   */
  starts(processInstanceKey: Key, subscriptions: readonly StartSubscription[], state: EngineState): void {
    const root = this.#roots.of(processInstanceKey, state);
    if (root === undefined || root.processInstanceKey < this.#firstStartedKey) return;
    for (const { value } of subscriptions)
      this.#starts.add({ from: root.processDefinitionKey, to: value.processDefinitionKey });
  }

  budgetOf(processInstanceKey: Key, state: EngineState): LoopBudget | undefined {
    const root = this.#roots.of(processInstanceKey, state);
    if (root === undefined) return undefined;
    return this.#isStartedByCycle(root) ? this.#budgetOfStarts : this.#observed(root)?.budget;
  }

  /**
   * Charges the steps of a record batch to the loop budgets, after the batch has been applied to the state.
   * @param messagesRenew whether a correlated message resets its instance's budget. That is so if all messages have come from
   * outside this chain of commands.
   */
  charge(records: readonly AnyRecord[], state: EngineState, messagesRenew: boolean): void {
    const roots = this.#roots.inBatch(records, state);
    for (const record of records) {
      const { recordType, valueType, intent, key, value } = record;
      if (valueType === 'PROCESS_INSTANCE') {
        const root = roots.get(value.processInstanceKey) ?? value;
        if (intent === 'ELEMENT_ACTIVATING') this.#activating(root, key, value, state);
        else if (intent === 'ACTIVATE_ELEMENT' && recordType === 'COMMAND')
          this.#commanded(root, value, state);
        else if (intent === 'ELEMENT_COMPLETED' || intent === 'ELEMENT_TERMINATED') this.#ended(root, key);
      } else if (messagesRenew && valueType === 'PROCESS_MESSAGE_SUBSCRIPTION' && intent === 'CORRELATED') {
        this.budgetOf(value.processInstanceKey, state)?.renew();
        this.#loopSteps = Math.min(this.#loopSteps, 0);
      } else {
        this.#repeating?.write(measureRecordSize(record));
      }
    }
  }

  /**
   * Charges an activation command to the loop budget when it is written, and not only when it is processed. A recursion that
   * branches widely writes commands much faster than they are processed.
   */
  #commanded(root: RootInstance, element: ProcessInstanceValue, state: EngineState): void {
    if (this.#isStartedByCycle(root)) return this.#repeat(this.#budgetOfStarts, element, LOOP_STEPS.command);
    const hierarchy = this.#advance(root, LOOP_STEPS.command);
    if (hierarchy?.repetitions.isRepetition(element, state) === true)
      this.#repeat(hierarchy.budget, element, LOOP_STEPS.command);
  }

  #activating(root: RootInstance, key: Key, element: ProcessInstanceValue, state: EngineState): void {
    const { command, activation } = LOOP_STEPS;
    if (key === root.processInstanceKey) this.#firstStartedKey = Math.min(this.#firstStartedKey, key);
    if (this.#isStartedByCycle(root)) return this.#repeat(this.#budgetOfStarts, element, activation);
    const hierarchy = this.#advance(root, activation);
    if (hierarchy?.repetitions.activate(key, element, state) === true)
      return this.#repeat(hierarchy.budget, element, activation);
    this.#repeating = undefined;
    this.#budgetOfStarts.finiteSteps += command + activation;
    if (hierarchy === undefined) return;
    hierarchy.budget.finiteSteps += command + activation;
    this.#loopSteps -= (command + activation) * REPEATED_STEPS_PER_FINITE_STEP;
  }

  #ended(root: RootInstance, key: Key): void {
    if (key === root.processInstanceKey) this.#hierarchies.take(key);
    else this.#observed(root)?.repetitions.end(key);
  }

  #repeat(budget: LoopBudget, element: ProcessInstanceValue, steps: number): void {
    budget.repeat(element, steps);
    this.#repeating = budget;
    this.#loopSteps += steps;
  }

  /** Adds steps to a call hierarchy, and returns the hierarchy once it has taken enough steps to be tracked in detail. */
  #advance({ processInstanceKey }: RootInstance, steps: number): Hierarchy | undefined {
    let hierarchy = this.#hierarchies.get(processInstanceKey) ?? 0;
    if (typeof hierarchy === 'number') {
      hierarchy =
        hierarchy < UNOBSERVED_HIERARCHY_STEPS
          ? hierarchy + steps
          : { budget: new LoopBudget(this.limits), repetitions: new Repetitions() };
    }
    this.#hierarchies.set(processInstanceKey, hierarchy);
    return typeof hierarchy === 'number' ? undefined : hierarchy;
  }

  #observed({ processInstanceKey }: RootInstance): Hierarchy | undefined {
    const hierarchy = this.#hierarchies.get(processInstanceKey);
    return typeof hierarchy === 'number' ? undefined : hierarchy;
  }

  #isStartedByCycle({ processInstanceKey, processDefinitionKey }: RootInstance): boolean {
    return processInstanceKey >= this.#firstStartedKey && this.#starts.isFedByCycle(processDefinitionKey);
  }
}
