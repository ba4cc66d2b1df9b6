/** The data flow of one process version with its forms, decisions and called processes, as its running instances meet it. */
import type { ExecutableProcess, ProcessElement } from '../../model/elements.js';
import { ContractFlow } from '../contract-flow.js';
import type { Contract } from '../contract.js';
import type { Point } from '../control-flow.js';
import type { ElementData } from '../element-data.js';
import { groupBy } from '../../group-by.js';
import type { ModelData } from '../model-data.js';
import { needsOf, type Need } from './needs.js';

export class RunningFlow {
  readonly flow: ContractFlow;
  readonly needs: readonly Need[];
  readonly needsByKey: ReadonlyMap<string, readonly Need[]>;
  readonly #preceding = new Map<Point, ReadonlySet<Point>>();

  /** @param models the process, and only what it links to */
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
    this.needsByKey = groupBy(this.needs, ({ key }) => key);
  }

  /** The call activities that lead to a process, at any depth. */
  callsTo(process: ExecutableProcess): readonly ElementData[] {
    const direct = (called: ExecutableProcess): readonly ElementData[] =>
      called === this.process
        ? []
        : this.flow.exchanges.callersOf(called).flatMap((call) => this.flow.dataOf(call) ?? []);
    return [...closureOf(direct(process), (call) => direct(call.process))];
  }

  /** Whether a called process starts with the variables of the instance. */
  inherits(process: ExecutableProcess): boolean {
    const passing = (called: ExecutableProcess): readonly ExecutableProcess[] =>
      this.flow.callersOf(called).flatMap((call) => (call.hidden ? [] : call.process));
    return closureOf([process], passing).has(this.process);
  }

  /** The first or the last point of the process that an element calls, if it calls one. */
  calledPoint(element: ProcessElement, stage: 'entry' | 'exit'): readonly Point[] {
    const called = this.flow.exchanges.calledBy(element);
    return called && called !== this.process ? [this.flow.controlFlowOf(called).at(called, stage)] : [];
  }

  /** A point and those that lead to it, through calls too. */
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
 * An old form submits its own fields, and an old caller passes on its own variables, whatever today's contract says of them.
 * @param isStarted whether clients start a process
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

/** The items themselves, and all that their neighbours lead to. */
export function closureOf<Item>(
  items: readonly Item[],
  neighbours: (item: Item) => readonly Item[],
): ReadonlySet<Item> {
  const found = new Set(items);
  for (const item of found) for (const neighbour of neighbours(item)) found.add(neighbour);
  return found;
}

/** Without the way back of a loop, on which every point would be earlier than every other. */
export function earlierPoints({ predecessors, rank }: Point): readonly Point[] {
  return predecessors.filter((previous) => previous.rank < rank);
}
