/** Finds the variables that are written on every path to a point of a process. */
import type { Budget } from './budget.js';
import { iterate, type ControlFlow, type Point } from './control-flow.js';

/**
 * The set of all variables, as a bit set with one bit for each variable. The iteration starts with it, and removes bits until
 * nothing changes.
 */
const ALL = -1n;

export class DefiniteAssignment {
  readonly #names: readonly string[];
  readonly #assigned = new Map<Point, bigint>();

  /**
   * Computes the definitely assigned variables of each point.
   * @param written the process variables that are always written at a point
   */
  constructor(
    { reachable }: ControlFlow,
    written: (point: Point) => readonly string[],
    private readonly budget: Budget,
  ) {
    this.#names = [...new Set([...reachable].flatMap(written))];
    const indexes = new Map(this.#names.map((name, index) => [name, BigInt(index)]));
    iterate(reachable, (point) => {
      const own = written(point);
      if (!budget.spend((point.predecessors.length / 4 + own.length) * (1 + indexes.size / 1024)))
        return false;
      const bits = own.reduce((all, name) => all | (1n << (indexes.get(name) ?? 0n)), this.#entering(point));
      if (bits === this.#assigned.get(point)) return false;
      this.#assigned.set(point, bits);
      return true;
    });
  }

  /**
   * Returns the variables that are written on every path to a point of the process. For an unreachable point, whose bit set is
   * still `ALL`, it returns none.
   */
  at(point: Point): readonly string[] {
    const bits = this.#assigned.get(point) ?? ALL;
    if (bits < 0n || !this.budget.spend(this.#names.length * 16)) return [];
    const digits = bits.toString(2);
    return this.#names.filter((_, index) => digits.at(-1 - index) === '1');
  }

  #entering({ predecessors, follows }: Point): bigint {
    const [first = 0n, ...others] = predecessors.map((each) => this.#assigned.get(each) ?? ALL);
    return others.reduce((all, bits) => (follows === 'all' ? all | bits : all & bits), first);
  }
}
