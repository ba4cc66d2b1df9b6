/** Finds the writes whose value a variable can have at a point. Each variable is solved on demand, and only as far back as needed. */
import { DATA_FLOW_LIMITS } from '../limits.js';
import type { ExecutableProcess, ProcessElement } from '../model/elements.js';
import type { Budget } from './budget.js';
import { iterate, type ControlFlow, type Point } from './control-flow.js';
import { Guards } from './guards.js';
import {
  commonFacts,
  costOf,
  either,
  orEarlier,
  together,
  UNWRITTEN,
  unwritten,
  type Origins,
} from './origins.js';
import type { VariableScope, Write } from './variable.js';

/** A point in a process, with the innermost scope that is visible there. */
export interface Position {
  readonly process: ExecutableProcess;
  readonly point: Point;
  readonly scope: VariableScope;
  /** If set, lookups ignore this scope and all scopes around it. */
  readonly hidden?: VariableScope;
}

/** A source of variables whose names are not declared: a called process, or an external program that may send any variable. */
export interface UnlistedWriter {
  readonly scopeOf: (name: string) => VariableScope;
  /** If the writer is a called process, the end of that process, where the variables that it returns are looked up. */
  readonly from?: Position | undefined;
}

interface Processes {
  controlFlowOf(process: ExecutableProcess): ControlFlow;
  /** Returns the positions in calling processes whose variables a process starts with. */
  callersOf(process: ExecutableProcess): readonly Position[];
}

const UNREACHED: Origins = new Map();
const UNDECLARED: Origins = new Map(unwritten('uncertain')).set('undeclared', []);

export class ReachingWrites {
  readonly unlistedWriters = new Map<Point, UnlistedWriter>();
  readonly #solved = new Map<VariableScope, Map<string, Map<Point, Origins>>>();
  /** The points that are being solved. The set stops the recursion when processes call each other in a cycle. */
  readonly #visiting = new Set<Point>();
  readonly guards: Guards;

  constructor(
    private readonly processes: Processes,
    private readonly budget: Budget,
  ) {
    this.guards = new Guards(budget);
  }

  originsOf(name: string, position: Position): Origins {
    const { process, scope, hidden } = position;
    if (scope === hidden) return UNWRITTEN;
    return orEarlier(this.#inScope(name, position), () => {
      if (scope.parent !== undefined) return this.originsOf(name, { ...position, scope: scope.parent });
      const callers = this.processes.callersOf(process);
      const inherited = callers.map(
        (call) => this.#once(call, () => this.originsOf(name, call)) ?? UNREACHED,
      );
      return callers.length === 0 ? UNWRITTEN : either(inherited);
    });
  }

  /**
   * Returns a shortest path from a start event to the position. If `name` is given, it prefers a path on which that variable is
   * not written.
   */
  pathTo(position: Position, name?: string): readonly ProcessElement[] {
    const avoids = (at: Position): boolean => name === undefined || this.originsOf(name, at).has('unwritten');
    const scope = position.scope.root;
    const next = new Map<Point, Point | undefined>([[position.point, undefined]]);
    for (const point of next.keys())
      for (const before of point.predecessors)
        if (!next.has(before) && avoids({ process: position.process, scope, point: before }))
          next.set(before, point);
    this.budget.spend(next.size / 4);
    const start = [...next.keys()].find(({ predecessors }) => predecessors.length === 0);
    if (start === undefined && name !== undefined) return this.pathTo(position);
    const call = this.processes.callersOf(position.process).find(avoids);
    const path = new Set(call && this.#once(call, () => this.pathTo(call, name)));
    for (let point = start; point !== undefined; point = next.get(point)) path.add(point.element);
    return [...path];
  }

  #inScope(name: string, position: Position): Origins {
    const { point, scope, process } = position;
    const controlFlow = this.processes.controlFlowOf(process);
    const writes = scope.fields.get(name)?.writes ?? [];
    if (!controlFlow.reachable.has(point) || !this.budget.spend(1 + writes.length / 8)) return UNREACHED;
    const ordered = this.#solve(name, position);
    const racing = writes.filter((write) => !ordered.has(write) && controlFlow.mayRace(write.point, point));
    return racing.length === 0
      ? ordered
      : either([ordered, new Map(racing.map((write) => [write, ['uncertain']]))]);
  }

  #solve(name: string, { point: target, scope }: Position): Origins {
    const byName = this.#solved.get(scope) ?? new Map<string, Map<Point, Origins>>();
    const solved = byName.get(name) ?? new Map<Point, Origins>();
    this.#solved.set(scope, byName.set(name, solved));
    const known = solved.get(target);
    if (known !== undefined) return known;
    const writes = new Map(scope.fields.get(name)?.writes.map((write) => [write.point, write]));
    const effects = new Map([[target, UNWRITTEN]]);
    const isFirst = (point: Point): boolean =>
      point.stage === 'entry' && (point.element === scope.owner || point.predecessors.length === 0);
    for (const point of effects.keys()) {
      const effect = this.#effectAt(point, name, scope, writes.get(point));
      effects.set(point, effect);
      if (isFirst(point) || !effect.has('unwritten')) continue;
      for (const before of point.predecessors)
        if (!solved.has(before) && !effects.has(before)) effects.set(before, UNWRITTEN);
    }
    iterate(effects.keys(), (point) => {
      const found = orEarlier(effects.get(point) ?? UNWRITTEN, () =>
        isFirst(point) ? UNWRITTEN : entering(point, solved),
      );
      if (!this.budget.spend(costOf(found))) return false;
      const old = solved.get(point);
      const origins = old === undefined ? found : either([old, found]);
      if (old !== undefined && isSame(old, origins)) return false;
      solved.set(point, origins);
      return true;
    });
    if (this.budget.isExhausted) return UNREACHED;
    return solved.get(target) ?? UNREACHED;
  }

  /**
   * Returns the effect of a single point of the control flow on a variable: the writes that may set it there. The result contains
   * `unwritten` if the variable may keep its earlier value.
   */
  #effectAt(point: Point, name: string, scope: VariableScope, write: Write | undefined): Origins {
    if (write !== undefined) {
      return new Map(write.isOptional === true ? omitted(write) : []).set(write, []);
    }
    const writer = this.unlistedWriters.get(point);
    if (writer?.scopeOf(name) === scope) return writer.from ? this.#returned(name, writer.from) : UNDECLARED;
    const guards = this.guards.at(point);
    return guards.length === 0 ? UNWRITTEN : unwritten(...guards);
  }

  /**
   * Returns the writes that can give a variable its value at the end of a called process. The variables with which that process
   * was started came from the caller, so they do not count as writes.
   */
  #returned(name: string, end: Position): Origins {
    const origins = this.#once(end, () => this.#inScope(name, end)) ?? unwritten('uncertain');
    const isGiven = ({ point }: Write): boolean =>
      point.element === end.process.noneStartEvent && point.stage === 'result';
    return either(
      [...origins].map(([origin, facts]): Origins =>
        typeof origin !== 'string' && isGiven(origin) ? UNWRITTEN : new Map([[origin, facts]]),
      ),
    );
  }

  #once<Result>({ point }: Position, visit: () => Result): Result | undefined {
    if (this.#visiting.has(point) || this.#visiting.size > DATA_FLOW_LIMITS.maxCallDepth) return undefined;
    this.#visiting.add(point);
    const result = visit();
    this.#visiting.delete(point);
    return result;
  }
}

/** Returns the state of a variable for the case that an optional write does not happen, as when a form field is not submitted. */
function omitted({ isDeclaredOptional, by }: Write): Origins {
  if (isDeclaredOptional === true) return unwritten('optional');
  return by.form === undefined ? unwritten('uncertain') : unwritten('uncertain', 'unsubmitted');
}

function entering({ predecessors, follows }: Point, solved: ReadonlyMap<Point, Origins>): Origins {
  const before = predecessors.map((point) => solved.get(point) ?? UNREACHED);
  return follows === 'one' ? either(before) : together(before, follows === 'all');
}

function isSame(one: Origins, other: Origins): boolean {
  return (
    one.size === other.size &&
    [...one].every(([origin, facts]) => commonFacts(facts, other.get(origin) ?? []).length === facts.length)
  );
}
