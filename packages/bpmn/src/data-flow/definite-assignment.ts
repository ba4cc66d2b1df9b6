/** Finds the variables that are written on every path to an element, and on every path to the end of a process. */
import type { ExecutableProcess, FlowNode, ProcessElement } from '../model/elements.js';
import type { Budget } from './budget.js';
import { drawnScopeOf, reachableNodes } from './reachability.js';

/** A set of variables has a bit for each. The iteration starts with all bits, and removes bits until nothing changes. */
const ALL = -1n;

export class DefiniteAssignment {
  readonly #names: readonly string[];
  readonly #before = new Map<ProcessElement, bigint>();
  readonly #after = new Map<ProcessElement, bigint>();
  /** The reachable nodes that lead to a node, and those at which a scope can end. */
  readonly #predecessors = new Map<ProcessElement, FlowNode[]>();
  readonly #ends = new Map<ProcessElement, FlowNode[]>();

  /** @param written the variables of the process that an element always writes, by its ID */
  constructor(
    private readonly process: ExecutableProcess,
    written: (elementId: string) => readonly string[],
    private readonly budget: Budget,
  ) {
    const nodes = [...reachableNodes(process)];
    const names = [...new Set(nodes.flatMap(({ id }) => written(id)))];
    this.#names = names;
    const indexes = new Map(names.map((name, index) => [name, BigInt(index)]));
    for (const node of nodes) this.#link(node);
    for (let hasChanged = true; hasChanged;) {
      hasChanged = false;
      for (const node of nodes) {
        const own = written(node.id);
        if (!budget.spend((1 + node.incoming.length + own.length) * (1 + names.length / 1024))) return;
        const before = this.#entering(node);
        const inside = node.elementType === 'SUB_PROCESS' ? this.#common(this.#ends.get(node)) : 0n;
        const after = own.reduce((bits, name) => bits | (1n << (indexes.get(name) ?? 0n)), before | inside);
        hasChanged ||= before !== this.#before.get(node) || after !== this.#after.get(node);
        this.#before.set(node, before);
        this.#after.set(node, after);
      }
    }
  }

  before(element: ProcessElement): readonly string[] {
    return this.#namesOf(this.#before.get(element) ?? 0n);
  }

  atEnd(): readonly string[] {
    return this.#namesOf(this.#common(this.#ends.get(this.process)));
  }

  #link(node: FlowNode): void {
    const add = (lists: Map<ProcessElement, FlowNode[]>, key: ProcessElement): void => {
      if (lists.has(key)) lists.get(key)?.push(node);
      else lists.set(key, [node]);
    };
    const targets = node.outgoing.map(({ target }) => target);
    if ('event' in node && 'target' in node.event) targets.push(node.event.target);
    for (const target of targets) add(this.#predecessors, target);
    if (targets.length === 0 && canEndScope(node)) add(this.#ends, node.flowScope);
  }

  #entering(node: FlowNode): bigint {
    const predecessors = this.#predecessors.get(node);
    if (predecessors !== undefined && node.elementType === 'PARALLEL_GATEWAY')
      return predecessors.reduce((bits, each) => bits | (this.#after.get(each) ?? ALL), 0n);
    if (predecessors !== undefined) return this.#common(predecessors);
    const holder = 'attachedTo' in node ? node.attachedTo : drawnScopeOf(node);
    if (holder.elementType !== 'PROCESS') return this.#before.get(holder) ?? ALL;
    return node.elementType === 'START_EVENT' ? 0n : this.#common(holder.startEvents);
  }

  #common(nodes: readonly FlowNode[] = []): bigint {
    this.budget.spend(nodes.length);
    return nodes.reduce((bits, node) => bits & (this.#after.get(node) ?? ALL), ALL);
  }

  /** A set keeps all its bits where no token arrives. */
  #namesOf(bits: bigint): readonly string[] {
    if (bits < 0n || !this.budget.spend(this.#names.length * 16)) return [];
    const digits = bits.toString(2);
    return this.#names.filter((_, index) => digits.at(-1 - index) === '1');
  }
}

/** Compensation and an event sub-process that does not interrupt only run beside another path. */
function canEndScope(node: FlowNode): boolean {
  if (node.elementType === 'EVENT_SUB_PROCESS') return node.startEvent.interrupting;
  return node.incoming.length > 0 || ('event' in node && node.event.type !== 'COMPENSATION');
}
