/**
 * The data flow of one process version, including its forms, decisions and called processes, as it applies to running instances.
 */
import type { ExecutableProcess, ProcessElement } from '../../model/elements.js';
import { ContractFlow } from '../contract-flow.js';
import type { Contract } from '../contract.js';
import type { Point } from '../control-flow.js';
import type { ElementData } from '../element-data.js';
import type { ModelData } from '../model-data.js';
import { needsOf, type Need } from './needs.js';

export class RunningFlow {
  readonly flow: ContractFlow;
  readonly needs: readonly Need[];
  readonly needsByKey: ReadonlyMap<string, readonly Need[]>;
  readonly #preceding = new Map<Point, ReadonlySet<Point>>();

  /**
   * Analyses one process version.
   * @param models only the process and the resources that it links to
   */
  constructor(
    readonly process: ExecutableProcess,
    models: ModelData,
  ) {
    this.flow = new ContractFlow(
      models,
      contractOfRunning(models, (id) => id === process.id),
      { trustsForms: true },
    );
    this.needs = [...needsOf(this.flow)];
    this.needsByKey = Map.groupBy(this.needs, ({ key }) => key);
  }

  /** The call activities that lead to a process, at any depth. */
  callsTo(process: ExecutableProcess): readonly ElementData[] {
    const direct = (called: ExecutableProcess): readonly ElementData[] =>
      called === this.process
        ? []
        : this.flow.exchanges.callersOf(called).flatMap((call) => this.flow.dataOf(call) ?? []);
    return [...closureOf(direct(process), (call) => direct(call.process))];
  }

  /**
   * Whether a called process receives the variables of the analysed process, because the call activities that lead to it
   * propagate them.
   */
  inherits(process: ExecutableProcess): boolean {
    const passing = (called: ExecutableProcess): readonly ExecutableProcess[] =>
      this.flow.callersOf(called).flatMap((call) => (call.hidden ? [] : call.process));
    return closureOf([process], passing).has(this.process);
  }

  /**
   * Returns the entry or exit point in the control flow of the process that an element calls. The list is empty if the element
   * calls no other process.
   */
  calledPoint(element: ProcessElement, stage: 'entry' | 'exit'): readonly Point[] {
    const called = this.flow.exchanges.calledBy(element);
    return called && called !== this.process ? [this.flow.controlFlowOf(called).at(called, stage)] : [];
  }

  /** Returns a point and all points that lead to it, including those in called and calling processes. */
  preceding(target: Point): ReadonlySet<Point> {
    const found =
      this.#preceding.get(target) ??
      closureOf([target], (point) => {
        const { element, stage } = point;
        if (element.elementType === 'PROCESS' && stage === 'entry')
          return this.flow.callersOf(element).map((call) => call.point);
        return [...earlierPoints(point), ...(stage === 'result' ? this.calledPoint(element, 'exit') : [])];
      });
    this.#preceding.set(target, found);
    return found;
  }
}

/**
 * Returns the project's contract (its declared variables) without the declarations that running instances need not follow. A user
 * task with a form sends that form's variables, whatever the contract declares. Likewise, a process that no client starts gets
 * its variables from its calling process.
 * @param isStarted whether clients start the process with this ID
 */
export function contractOfRunning(
  { contract, elements }: ModelData,
  isStarted: (id: string) => boolean,
): Contract {
  const withForms = new Set(elements.flatMap(({ form, element }) => (form ? element.id : [])));
  return {
    file: '',
    jobs: new Map(),
    messages: new Map(),
    signals: new Map(),
    ...contract,
    processes: new Map([...(contract?.processes ?? [])].filter(([id]) => isStarted(id))),
    userTasks: new Map([...(contract?.userTasks ?? [])].filter(([id]) => !withForms.has(id))),
  };
}

/** Returns the transitive closure: the items, and everything that is reachable through their neighbours. */
export function closureOf<Item>(
  items: readonly Item[],
  neighbours: (item: Item) => readonly Item[],
): ReadonlySet<Item> {
  const found = new Set(items);
  for (const item of found) for (const neighbour of neighbours(item)) found.add(neighbour);
  return found;
}

/**
 * Returns a point's predecessors without the back edges of loops, which would make every point of a loop earlier than every
 * other.
 */
export function earlierPoints({ predecessors, rank }: Point): readonly Point[] {
  return predecessors.filter((previous) => previous.rank < rank);
}
