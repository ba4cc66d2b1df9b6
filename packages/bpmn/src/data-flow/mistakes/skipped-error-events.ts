/** Finds errors that leave an interrupting event sub-process, and so never reach the error event that is drawn for them. */
import { DATA_FLOW_LIMITS } from '../../limits.js';
import type { ExecutableProcess, ProcessElement } from '../../model/elements.js';
import {
  errorEventsSkippedBy,
  isInterruptingHandler,
  whyErrorIsNotCaught,
} from '../../model/skipped-error-events.js';
import { Budget } from '../budget.js';
import { callersByProcessId, catchersOf, processOf } from '../caught-errors.js';
import type { DataFlow } from '../data-flow.js';
import type { ElementData } from '../element-data.js';
import type { ModelData } from '../model-data.js';
import { withFlowScopes } from '../reachability.js';
import type { Mistake } from './mistake.js';

/**
 * Stands for an error code that the analysis cannot know, because it comes from a worker, an expression or a process outside the
 * files.
 */
const ANY_CODE = Symbol('any code');
const STEPS_PER_SEARCH = 8;

type Code = string | typeof ANY_CODE;

export function* skippedErrorEvents({ models }: DataFlow): Generator<Mistake> {
  const errors = new ErrorPaths(models);
  for (const by of models.elements) {
    const { element, file, xml } = by;
    const handler = withFlowScopes(element).find(isInterruptingHandler);
    const codes = handler === undefined ? [] : errors.thrownBy(by);
    if (handler === undefined || codes.length === 0) continue;
    const uncaught = (tried: readonly string[]): readonly string[] =>
      tried.filter((code) => catchersOf([element], 'ERROR', code, () => []).length === 0);
    const known = uncaught(codes.filter((code) => code !== ANY_CODE));
    // The element may throw an error with an unknown code, and that error would skip some catch events. Guess which of those were
    // meant to catch it. For an end event, the guess is all of them. For any other element, it is those that no other error can
    // reach.
    const idle = codes.includes(ANY_CODE)
      ? errorEventsSkippedBy(handler).filter(
          ({ event, code }) =>
            element.elementType === 'END_EVENT' || !errors.reaches(by.process, event, code),
        )
      : [];
    for (const code of new Set([...known, ...uncaught(idle.map((each) => each.code)).slice(0, 1)])) {
      const reason = whyErrorIsNotCaught(handler, code);
      if (reason === undefined) continue;
      const isCertain = known.includes(code);
      const error = code === '' ? 'an error' : `the error '${code}'`;
      const call = errors.catchingCallOf(element, code);
      const effect = call ? `ends the call '${call.id}' of '${processOf(call).id}'` : 'raises an incident';
      const outcome = isCertain
        ? `This element ${effect} with ${error}.`
        : `If this element throws ${error}, it ${effect}.`;
      yield { kind: 'uncaught-event', place: { file, xml }, message: `${outcome} ${reason}`, isCertain };
    }
  }
}

class ErrorPaths {
  readonly #budget = new Budget();
  readonly #callers: ReturnType<typeof callersByProcessId>;
  readonly #members: ReadonlyMap<string, readonly ElementData[]>;
  readonly #leaving = new Map<string, readonly Code[]>();
  readonly #reached = new Map<ProcessElement, boolean>();

  constructor(private readonly models: ModelData) {
    this.#callers = callersByProcessId(models.processes);
    this.#members = Map.groupBy(models.elements, ({ process }) => process.id);
  }

  thrownBy({ element, job }: ElementData, depth = 0): readonly Code[] {
    if (element.elementType === 'CALL_ACTIVITY')
      return element.processId.kind === 'static'
        ? this.#leavingFrom(element.processId.text, depth)
        : [ANY_CODE];
    if (element.elementType === 'END_EVENT' && element.event.type === 'ERROR')
      return [element.event.errorCode.kind === 'static' ? element.event.errorCode.text : ANY_CODE];
    // The job of a message event cannot throw errors.
    if (job === undefined || 'event' in element) return [];
    const entry = job.type.kind === 'static' ? this.models.contract?.jobs.get(job.type.text) : undefined;
    return entry === undefined ? [ANY_CODE] : [...entry.throws.keys()];
  }

  /**
   * For an error that leaves its process, returns the call activity through which it reaches a catch event in a calling process.
   */
  catchingCallOf(element: ProcessElement, code: string): ProcessElement | undefined {
    return catchersOf([element], 'ERROR', code, (id) => this.#callers.get(id) ?? [])[0]?.from;
  }

  /** Whether any element of the process can throw an error that this event catches. */
  reaches({ id }: ExecutableProcess, event: ProcessElement, code: string): boolean {
    const getsThere = (by: ElementData): boolean =>
      !this.#budget.spend(STEPS_PER_SEARCH) ||
      this.thrownBy(by).some(
        (thrown) =>
          catchersOf([by.element], 'ERROR', thrown === ANY_CODE ? code : thrown, () => [])[0]?.event ===
          event,
      );
    const isReached = this.#reached.get(event) ?? (this.#members.get(id) ?? []).some(getsThere);
    this.#reached.set(event, isReached);
    return isReached;
  }

  #leavingFrom(processId: string, depth: number): readonly Code[] {
    const members = this.#members.get(processId);
    if (members === undefined || depth > DATA_FLOW_LIMITS.maxCallDepth) return [ANY_CODE];
    if (!this.#leaving.has(processId)) {
      // This placeholder ends the recursion for a process that calls itself. Such a call adds no new codes.
      this.#leaving.set(processId, []);
      const codes = members.flatMap((by) =>
        this.thrownBy(by, depth + 1).filter(
          (code) => catchersOf([by.element], 'ERROR', code === ANY_CODE ? '' : code, () => []).length === 0,
        ),
      );
      this.#leaving.set(processId, [...new Set(codes)]);
    }
    return this.#leaving.get(processId) ?? [];
  }
}
