/**
 * Finds the elements that can be active at the same time as a given element, because they are on different branches of one fork.
 * `ControlFlow.mayRace` answers a similar question, but is too coarse: it does not recognize that a join ends the concurrency.
 */
import type {
  ExecutableProcess,
  FlowNode,
  MultiInstanceBody,
  ProcessElement,
  SequenceFlow,
} from '../model/elements.js';
import type { Budget } from './budget.js';
import { followers } from './followers.js';
import { startedWithoutFlow, withFlowScopes } from './reachability.js';

interface Fork {
  /** The elements that follow each branch of the fork. Elements after a join belong to several branches. */
  readonly branches: readonly ReadonlySet<ProcessElement>[];
  /** Whether conditions or events decide which branches run, and when. */
  readonly isConditional: boolean;
}

export class ParallelBranches {
  readonly #forks: readonly Fork[];

  constructor(
    process: ExecutableProcess,
    private readonly budget: Budget,
  ) {
    const nodes = process.elements.filter((element) => 'outgoing' in element);
    this.#forks = nodes.flatMap((node) => [...this.#forksAt(node)]);
  }

  *beside(element: ProcessElement): Generator<readonly [other: ProcessElement, isConditional: boolean]> {
    for (const { branches, isConditional } of this.#forks) {
      if (!this.budget.spend(branches.length / 8)) return;
      const own = branches.filter((branch) => branch.has(element));
      if (own.length === 0) continue;
      for (const branch of branches) {
        if (branch.has(element) || !this.budget.spend((branch.size * own.length) / 8)) continue;
        for (const other of branch) if (!own.some((each) => each.has(other))) yield [other, isConditional];
      }
    }
  }

  *#forksAt(node: FlowNode): Generator<Fork> {
    const { elementType, outgoing, flowScope } = node;
    const branchOf = (...first: readonly FlowNode[]) => this.#branch(first, node);
    const targets = outgoing.map(({ target }) => target);
    if (targets.length > 1 && elementType !== 'EXCLUSIVE_GATEWAY' && elementType !== 'EVENT_BASED_GATEWAY')
      yield {
        branches: targets.map((target) => branchOf(target)),
        isConditional: elementType === 'INCLUSIVE_GATEWAY',
      };
    if ('attachedTo' in node && !node.interrupting && node.eventType !== 'COMPENSATION')
      yield { branches: [branchOf(...targets).add(node), branchOf(node.attachedTo)], isConditional: true };
    if (
      node.elementType === 'EVENT_SUB_PROCESS' &&
      !node.startEvent.interrupting &&
      'startEvents' in flowScope
    ) {
      const others = flowScope.eventSubProcesses.filter(
        (each) => each !== node && !each.startEvent.interrupting,
      );
      yield {
        branches: [branchOf(node).add(node), branchOf(...flowScope.startEvents, ...others)],
        isConditional: true,
      };
    }
    if ('activatableElements' in node)
      yield {
        branches: [...node.activatableElements.values()].map((first) => branchOf(first)),
        isConditional: true,
      };
  }

  /** Collects the elements of one branch. The branch ends where a loop leads back to its fork. */
  #branch(first: readonly FlowNode[], fork: FlowNode): Set<ProcessElement> {
    const goesOn = ({ source, target }: SequenceFlow): boolean =>
      source !== fork && target !== fork && this.budget.spend(1);
    const branch = new Set<ProcessElement>([...first, ...followers(first, goesOn, startedWithoutFlow)]);
    branch.delete(fork);
    return branch;
  }
}

/** Returns the parallel multi-instance bodies around an element, innermost first. */
export function parallelLoopsAround(element: ProcessElement): readonly MultiInstanceBody[] {
  return withFlowScopes(element)
    .filter((scope) => 'loop' in scope)
    .filter(({ loop }) => !loop.isSequential);
}
