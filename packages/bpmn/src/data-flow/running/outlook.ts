/**
 * Predicts the course of a running instance: which points of the control flow it has passed, which it can still reach, and which
 * variables it will have at those points.
 */
import type { EventSubProcess, ExecutableProcess, ProcessElement } from '../../model/elements.js';
import type { Point } from '../control-flow.js';
import type { ElementData } from '../element-data.js';
import type { Exchange } from '../exchanges.js';
import { isOwnStage } from '../stages.js';
import type { Write } from '../variable.js';
import { positionOfInput } from '../violations/unmet-needs.js';
import type { InstanceState, Token } from './instance-state.js';
import type { Need } from './needs.js';
import { closureOf, earlierPoints, type RunningFlow } from './running-flow.js';

export class Outlook {
  readonly ahead: ReadonlySet<Point>;
  readonly #passed: ReadonlySet<Point>;
  /** For each token, the last point that it has passed and its local variables. */
  readonly #positions: readonly { readonly last: Point; readonly locals: Token['locals'] }[];
  readonly #interrupted: ReadonlySet<ProcessElement>;

  /**
   * Computes which points of a process version an instance has passed, and which it can still reach.
   * @param hasNewLinks whether the version's forms and called processes are newer than those that the open tasks and calls use
   */
  constructor(
    readonly version: RunningFlow,
    readonly state: InstanceState,
    private readonly hasNewLinks = false,
  ) {
    const { flow, process } = version;
    this.#interrupted = interruptedScopes(process, state.tokens);
    this.#positions = [
      ...state.tokens.flatMap((token) =>
        this.#lastPointOf(token).map((last) => ({ last, locals: token.locals })),
      ),
      { last: this.#beforeListener(process) ?? flow.controlFlowOf(process).started, locals: [] },
    ];
    const current = this.#positions.map(({ last }) => last);
    // The throw event that has started a running handler has a token of its own. The other throw events need not have been passed.
    this.#passed = closureOf(current, (point) =>
      earlierPoints(point).filter((earlier) => !isHandlerEntry(point) || !isCompensating(earlier)),
    );
    this.ahead = closureOf(
      current.flatMap((point) => this.#pendingPoints(point)),
      (point) => this.#laterPoints(point),
    );
  }

  /** Whether the instance waits for a job, a message or a signal, or may do so later. */
  awaits(exchange: Exchange): boolean {
    const { point } = positionOfInput(this.version.flow, exchange);
    return (
      this.ahead.has(point) || this.#positions.some(({ last }) => last === point && this.#isOpen(exchange))
    );
  }

  reaches({ point, input }: Need): boolean {
    return input ? this.awaits(input.exchange) : this.ahead.has(point);
  }

  /** Whether an element is an open task with a form, or belongs to a called process that has already started. */
  isUnderWay(by: ElementData): boolean {
    return [...(by.form ? [by] : []), ...this.version.callsTo(by.process)].some(({ element }) =>
      this.#positions.some(({ last }) => last.element === element && last.stage === 'active'),
    );
  }

  hasPassed(write: Write): boolean {
    return this.#pointsOf(write).some((point) => this.#passed.has(point));
  }

  /**
   * Returns whether a variable write is still ahead of the instance. A write by a form counts only if its user task has not been
   * created yet, because an open task keeps the form version that it was created with.
   */
  willMeet({ by, point, source }: Write): boolean {
    return this.ahead.has(by.form && !source ? this.version.flow.positionOf(by, 'active').point : point);
  }

  /**
   * Whether the instance can reach an element while a variable that the element needs is still missing.
   * @param isBarred whether a point of the control flow is impassable without the variable
   */
  lacks(need: Need, isBarred?: (point: Point) => boolean): boolean {
    const isPresent = this.state.variables.includes(need.name) && this.version.inherits(need.by.process);
    return !isPresent && this.arrivesUnwritten(need, isBarred);
  }

  /**
   * Works like `lacks`, but leaves out a compensation handler whose activity the instance may have bypassed. If the variable comes
   * with that activity, its absence is what a new instance would show at this place too.
   */
  lacksUnlessBypassed(need: Need): boolean {
    const { flow } = this.version;
    const isPresentAt = ({ element, stage }: Point): boolean => {
      const by = flow.dataOf(element);
      return by !== undefined && flow.valueAt(need.name, flow.positionOf(by, stage)).presence === 'present';
    };
    return this.lacks(
      need,
      (point) =>
        isHandlerEntry(point) &&
        need.presence === 'present' &&
        !this.#positions.some(({ last }) => isPresentAt(last)),
    );
  }

  /**
   * Whether the instance can reach the element that needs a variable before anything has written that variable in the root scope.
   */
  arrivesUnwritten(need: Need, isBarred?: (point: Point) => boolean): boolean {
    if (!this.reaches(need)) return false;
    const { name, by, point, input, presence } = need;
    const isDemanded = input !== undefined && !need.isOptional;
    const allWrites = need.writes.filter((write) => !(isDemanded && write.isDeclaredOptional));
    // An open task or a running call keeps its old version, and so may lack a write. Its later runs use the new version.
    const writes = allWrites.filter((write) => !(this.hasNewLinks && this.isFixed(write)));
    // The variable counts as supplied if the instance can still reach an element that writes it before it is read. That element
    // may be on a parallel branch, so it need not lie on every path to the reading element.
    const isSupplied = allWrites.some(
      (write) =>
        this.ahead.has(write.point) &&
        (this.#sharesCall(write, need) || (writes.includes(write) && !this.hasPassed(write))) &&
        this.version.preceding(point).has(write.point),
    );
    if (isSupplied && !(isDemanded && presence !== 'present')) return false;
    const unwrittenBy = (some: readonly Write[]) => {
      const stops = new Set(some.flatMap((write) => this.#pointsOf(write)));
      return (each: Point): boolean => !stops.has(each) && isBarred?.(each) !== true;
    };
    const [isUnwrittenNow, isUnwrittenLater] = [unwrittenBy(writes), unwrittenBy(allWrites)];
    const readers = [by, ...this.version.callsTo(by.process)];
    const isVisible = (local: Token['locals'][number]): boolean =>
      local.name === name && readers.some(({ element }) => isWithin(element, local.elementId));
    return this.#positions.some(
      ({ last, locals }) =>
        !locals.some(isVisible) &&
        ((input !== undefined && last === point) ||
          this.#pathsFrom(this.#pendingPoints(last).filter(isUnwrittenNow), isUnwrittenLater).has(point)),
    );
  }

  /**
   * Returns whether a variable write is unaffected by a new deployment, because it comes from the form of an open task or from a
   * called process that has already started.
   */
  isFixed({ by, source }: Write): boolean {
    return (source === undefined || by.process !== this.version.process) && this.isUnderWay(by);
  }

  /**
   * Returns whether the variable might still be supplied before the instance reads it, by a worker or message sender whose
   * outputs are not declared anywhere.
   */
  meetsUnknownWriter({ point, origins }: Need): boolean {
    const { flow } = this.version;
    return (
      origins.has('undeclared') &&
      [...flow.reaching.unlistedWriters].some(([at, { from }]) => !from && this.precedes(at, point))
    );
  }

  /** Whether the instance, or an instance that it has called, may still pass `point` on its way to `later`. */
  precedes(point: Point, later: Point): boolean {
    if (!this.version.preceding(later).has(point)) return false;
    const by = this.version.flow.dataOf(point.element);
    return this.ahead.has(point) || (by !== undefined && this.isUnderWay(by));
  }

  /**
   * Returns the points that a token can reach through passable points alone. It reaches a compensation handler only if it has passed
   * or reaches both the handler's activity and a throw event.
   */
  #pathsFrom(start: readonly Point[], isPassable: (point: Point) => boolean): ReadonlySet<Point> {
    const reached = new Set(start.filter((point) => !isHandlerEntry(point)));
    const isEntered = (next: Point): boolean =>
      next.predecessors.every((each) => reached.has(each) || this.#passed.has(each));
    for (const point of reached)
      for (const next of isCompensating(point) ? point.successors : this.#laterPoints(point))
        if (isPassable(next) && (!isHandlerEntry(next) || isEntered(next))) reached.add(next);
    return reached;
  }

  /**
   * Returns the points in this process's control flow at which a variable write takes effect. For a write in a called process,
   * those are the ends of the call activities that call it.
   */
  #pointsOf({ point, by }: Write): readonly Point[] {
    const calls = this.version.callsTo(by.process);
    return [point, ...calls.map((call) => this.version.flow.positionOf(call, 'result').point)];
  }

  /** Whether one call leads to both the writer and the reader. Each run of that call then writes the variable anew. */
  #sharesCall(write: Write, need: Need): boolean {
    const calls = this.version.callsTo(need.by.process);
    return this.version.callsTo(write.by.process).some((call) => calls.includes(call));
  }

  #isOpen({ by, job, name }: Exchange): boolean {
    const { jobs } = this.state;
    if (!job || !jobs || ('task' in by.element && !by.element.task.listeners.creating.includes(job)))
      return true;
    return jobs.some(
      ({ type, elementId }) => elementId === by.element.id && (job === by.job || type === name),
    );
  }

  /** Returns the last point that a token has passed. A multi-instance body is represented by its inner instances. */
  #lastPointOf({ elementId, isMultiInstanceBody, isRepeated }: Token): readonly Point[] {
    const { process, flow } = this.version;
    const element = process.elementsById.get(elementId);
    // Ignore a token that waits at a join in an interrupted scope, because it can never move on.
    if (
      element === undefined ||
      (element.elementType === 'SEQUENCE_FLOW' && this.#interrupted.has(element.flowScope))
    )
      return [];
    const isAtEntry = isMultiInstanceBody || element.elementType === 'SEQUENCE_FLOW';
    const point = flow
      .controlFlowOf(process)
      .at(element, isAtEntry ? 'entry' : isRepeated ? 'loop' : 'active');
    const hasInstances = this.state.tokens.some(
      (other) => other.elementId === elementId && !other.isMultiInstanceBody,
    );
    return isMultiInstanceBody && hasInstances && !isRepeated
      ? []
      : [this.#beforeListener(point.element) ?? point];
  }

  /**
   * Returns the point in the control flow just before the element's running execution listener, or undefined if no listener is
   * running.
   */
  #beforeListener(element: ProcessElement): Point | undefined {
    const { flow } = this.version;
    const by = flow.dataOf(element);
    const open = by?.listeners.find(
      (job) =>
        isOwnStage(by, job) &&
        this.state.jobs?.some(({ type, elementId }) => elementId === element.id && type === job.type.text),
    );
    return by && open && flow.positionOf(by, open).point.predecessors[0];
  }

  #laterPoints({ successors, element, stage }: Point): readonly Point[] {
    // A parallel multi-instance activity has started all its iterations already, so the end of one iteration does not lead to the
    // start of another.
    const isParallel =
      'flowScope' in element && 'loop' in element.flowScope && !element.flowScope.loop.isSequential;
    // Compensation runs only the handlers of activities that were completed.
    if (element.elementType === 'PROCESS')
      return successors.filter(
        (next) => next.follows !== 'all' || next.predecessors.some((each) => this.#passed.has(each)),
      );
    return [
      ...(isParallel && stage !== 'loop' ? successors.filter((next) => next.stage !== 'item') : successors),
      ...(stage === 'active' ? this.version.calledPoint(element, 'entry') : []),
    ];
  }

  /**
   * Returns the successors of a point that can still run. Start events are excluded, because an active sub-process has already
   * passed its start. Event sub-processes are excluded if their scope has been interrupted. An active compensation throw event has
   * already started its handlers.
   */
  #pendingPoints({ successors }: Point): readonly Point[] {
    return successors
      .filter((next) => !isCompensating(next))
      .filter(
        ({ element, stage }) =>
          stage !== 'entry' ||
          (element.elementType === 'EVENT_SUB_PROCESS'
            ? !this.#interrupted.has(element.flowScope)
            : element.elementType !== 'START_EVENT'),
      );
  }
}

/**
 * Returns the scopes that an event sub-process has interrupted. A scope counts only if the sub-process is its sole active
 * element. Another active element could belong to a second instance of the scope, which is still running.
 */
function interruptedScopes(
  process: ExecutableProcess,
  tokens: readonly Token[],
): ReadonlySet<ProcessElement> {
  const active = tokens.flatMap(({ elementId }) => process.elementsById.get(elementId) ?? []);
  const isAlone = (element: EventSubProcess) =>
    active.every(
      (other) =>
        other === element || other.flowScope !== element.flowScope || other.elementType === 'SEQUENCE_FLOW',
    );
  return new Set(
    active.flatMap((element) =>
      element.elementType === 'EVENT_SUB_PROCESS' && element.startEvent.interrupting && isAlone(element)
        ? element.flowScope
        : [],
    ),
  );
}

/** Whether the point is the entry of a compensation handler, which follows both its activity and a throw event. */
function isHandlerEntry({ follows, element }: Point): boolean {
  return follows === 'all' && element.elementType !== 'PARALLEL_GATEWAY';
}

/** Whether the point is the one that follows every compensation throw event. */
function isCompensating({ element, successors }: Point): boolean {
  return element.elementType === 'PROCESS' && successors.some(isHandlerEntry);
}

function isWithin(element: ProcessElement, scopeId: string): boolean {
  return element.id === scopeId || ('flowScope' in element && isWithin(element.flowScope, scopeId));
}
