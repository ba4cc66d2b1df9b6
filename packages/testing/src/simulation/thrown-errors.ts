/**
 * Infers which BPMN errors a simulated worker may throw at a task:
 * - errors that are caught at a task of the same job type, or in an enclosing scope;
 * - errors that the file declares but never uses;
 * - for a catch-all error event, the codes that the model's conditions test for.
 */
import type { Activity, ExecutableProcess, FlowNode, ProcessElement } from '@grevy/bpmn';
import { callersByProcessId, caughtErrorCodes } from '@grevy/bpmn/data-flow';
import type { XmlElement } from '@grevy/xml';

/** The error code that is thrown at a catch-all error event. */
const ANY_ERROR = 'ANY_ERROR';
/**
 * The prefix of the generic job types, which user tasks and connectors use. Tasks that share such a type do unrelated work, so
 * the simulation does not throw one task's errors at another.
 */
const SHARED_TYPES = 'io.camunda';

export class ThrownErrors {
  readonly #byType = new Map<string, Set<string>>();
  readonly #callers: ReturnType<typeof callersByProcessId>;
  readonly #declaredAlone: readonly string[];
  readonly #compared: readonly string[];

  constructor(processes: readonly ExecutableProcess[], files: readonly XmlElement[]) {
    this.#callers = callersByProcessId(processes);
    const elements = processes.flatMap((process) => process.elements);
    for (const element of elements) {
      const type = jobTypeOf(element);
      if (
        type === undefined ||
        type.startsWith(SHARED_TYPES) ||
        element.elementType === 'PROCESS' ||
        !('boundaryEvents' in element)
      )
        continue;
      const codes = this.#byType.get(type) ?? new Set();
      // A catch-all event is skipped, because it names no error that other tasks of this type could throw.
      for (const code of caughtAt(element)) if (code !== ANY_ERROR) codes.add(code);
      this.#byType.set(type, codes);
    }
    this.#compared = processes.flatMap(comparedCodesOf);
    const used = new Set(elements.flatMap(errorCodeOf));
    this.#declaredAlone = files
      .flatMap((root) => root.children.filter(({ localName }) => localName === 'error'))
      .map((error) => error.attribute('errorCode') ?? '')
      .filter((code) => code !== '' && !code.startsWith('=') && !used.has(code));
  }

  /** Codes that the worker of this task may throw. */
  of(element: FlowNode): readonly string[] {
    const type = jobTypeOf(element) ?? '';
    const own = 'boundaryEvents' in element ? caughtAt(element) : [];
    const codes = [
      ...own,
      ...(this.#byType.get(type) ?? []),
      ...caughtErrorCodes([element.flowScope], (id) => this.#callers.get(id) ?? []).map(
        (code) => code || ANY_ERROR,
      ),
      ...this.#declaredAlone,
    ];
    return [...new Set(codes.includes(ANY_ERROR) ? [...codes, ...this.#compared] : codes)];
  }
}

/**
 * Returns the error codes that a model may compare with: the strings in mappings that call `caught error()`, and in conditions
 * that read those mappings' targets.
 */
function comparedCodesOf({ elements }: ExecutableProcess): readonly string[] {
  const targets = elements.flatMap((element) =>
    'outputMappings' in element && element.outputMappings?.readsCaughtError === true
      ? element.outputMappings.targets
      : [],
  );
  const names = new Set(targets.map(({ name }) => name));
  const conditions = elements
    .flatMap((element) => (element.elementType === 'SEQUENCE_FLOW' ? (element.condition ?? []) : []))
    .filter(
      (condition) => 'compiled' in condition && condition.compiled.freeNames.some((name) => names.has(name)),
    );
  const texts = [...targets.map(({ source }) => source), ...conditions.map(({ text }) => text)];
  return texts.flatMap((text) => [...text.matchAll(/"([^"]*)"/g)].flatMap(([, code]) => code || []));
}

function jobTypeOf(element: ProcessElement): string | undefined {
  return 'job' in element && element.job.type.kind === 'static' ? element.job.type.text : undefined;
}

function caughtAt({ boundaryEvents, flowScope }: Activity): readonly string[] {
  const codes = boundaryEvents.flatMap(({ event }) =>
    event.type === 'ERROR' ? [event.errorCode === '' ? ANY_ERROR : event.errorCode] : [],
  );
  // The codes of a multi-instance body are included, because its activity's boundary events are attached to the body.
  return flowScope.elementType === 'MULTI_INSTANCE_BODY' ? [...codes, ...caughtAt(flowScope)] : codes;
}

function errorCodeOf(element: ProcessElement): readonly string[] {
  if (!('event' in element) || element.event.type !== 'ERROR') return [];
  const { errorCode } = element.event;
  return [typeof errorCode === 'string' ? errorCode : errorCode.text];
}
