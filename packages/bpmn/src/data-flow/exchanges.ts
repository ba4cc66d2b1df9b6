/**
 * Matches BPMN elements with the entries of the project's contract file. These entries declare which variables an element
 * receives from workers and other programs, and which it must supply to them.
 */
import type { ExecutableProcess, ProcessElement } from '../model/elements.js';
import type { Expression } from '../model/expression.js';
import type { JobDefinition } from '../model/job-definition.js';
import { isConnectorJob } from '../warnings/external-needs.js';
import { callersByProcessId, catchersOf } from './caught-errors.js';
import type { Contract, JobContract, Payload } from './contract.js';
import { settingOf, startsProcess, throwsEvent, type ElementData } from './element-data.js';
import { append } from '../grouping.js';
import type { ModelData } from './model-data.js';
import { SchemaShapes } from './schema-shapes.js';
import { ANY_VARIABLES, NO_VARIABLES, unionOfObjects, type ObjectShape } from './shape.js';

export type Section = Exclude<keyof Contract, 'file'>;

/**
 * Links a BPMN element to the entry in the project's contract file that it uses, such as that of its job type. The contract need
 * not have that entry.
 */
export interface Exchange {
  readonly by: ElementData;
  readonly section: Section;
  /** The name of the contract entry, or undefined if the model computes the name with an expression. */
  readonly name: string | undefined;
  readonly job?: JobDefinition;
  /** Whether neither the contract nor the models say which variables the element receives. */
  readonly isUndeclared: boolean;
  readonly receives?: ObjectShape | undefined;
  readonly supplies?: ObjectShape | undefined;
}

interface Throw {
  /**
   * The element at which the error or escalation appears in the catching process. It is the throwing element, or the call
   * activity whose called process throws.
   */
  readonly from: ProcessElement;
  readonly variables: ObjectShape;
}

export class Exchanges {
  readonly byElement: ReadonlyMap<ElementData, readonly Exchange[]>;
  /** The errors and escalations that arrive at each catch event. */
  readonly throws = new Map<ProcessElement, Throw[]>();
  readonly caughtErrors = new Set<Payload>();
  readonly shapes: SchemaShapes;
  readonly #processes: ReadonlyMap<string | undefined, ExecutableProcess>;
  readonly #callers: ReturnType<typeof callersByProcessId>;

  constructor(
    readonly contract: Contract,
    { elements, processes, budget }: ModelData,
  ) {
    this.shapes = new SchemaShapes(budget);
    this.#processes = new Map(processes.map((process) => [process.id, process]));
    this.#callers = callersByProcessId(processes);
    this.byElement = new Map(elements.map((by) => [by, [...this.#exchangesOf(by)]]));
    for (const by of elements) this.#throwFrom(by);
  }

  get all(): readonly Exchange[] {
    return [...this.byElement.values()].flat();
  }

  /**
   * Returns the variables that an element receives when it is completed or triggered. Variables from its form or its called
   * process are not included.
   */
  resultOf(by: ElementData): ObjectShape {
    const thrown = this.throws.get(by.element);
    if (thrown !== undefined) return unionOfObjects(thrown.map(({ variables }) => variables));
    if (by.hasUnknownResults || (by.element.eventType === 'CONDITIONAL' && startsProcess(by)))
      return ANY_VARIABLES;
    const own = this.byElement.get(by)?.find(({ job, receives }) => receives && (!job || job === by.job));
    return own?.receives ?? NO_VARIABLES;
  }

  calledBy(element: ProcessElement): ExecutableProcess | undefined {
    return 'processId' in element ? this.#processes.get(staticText(element.processId)) : undefined;
  }

  /**
   * Returns the call activities that pass their variables to a process. The result is empty if the project's contract file
   * declares the process's input variables, because the analysis then uses that declaration instead.
   */
  callersOf({ id }: ExecutableProcess): readonly ProcessElement[] {
    return this.contract.processes.has(id) ? [] : (this.#callers.get(id) ?? []);
  }

  *#exchangesOf(by: ElementData): Generator<Exchange> {
    const { element, process, form, job } = by;
    const declared = (
      section: Exclude<Section, 'jobs'>,
      name: string | undefined,
    ): ObjectShape | undefined => {
      const payload = name === undefined ? undefined : this.contract[section].get(name);
      return payload && this.shapes.variablesOf(payload);
    };
    const receiving = (
      section: Exclude<Section, 'jobs'>,
      name: string | undefined,
      isKnown: boolean,
    ): Exchange => {
      const variables = declared(section, name);
      const isUndeclared = !variables && !isKnown && !process.inboundProperties.has(element.id);
      return { by, section, name, isUndeclared, receives: isUndeclared ? ANY_VARIABLES : variables };
    };
    if (element === process.noneStartEvent)
      yield receiving('processes', process.id, form !== undefined || this.#callers.has(process.id));
    if (element.elementType === 'USER_TASK') yield receiving('userTasks', element.id, form !== undefined);
    else if (job !== undefined) yield this.#jobExchange(by, job);
    for (const listener of by.listeners) yield this.#jobExchange(by, listener);
    if ('processId' in element) {
      const name = staticText(element.processId);
      const isUndeclared = !this.calledBy(element) && returnsVariables(element);
      const receives = isUndeclared ? ANY_VARIABLES : undefined;
      yield { by, section: 'processes', name, isUndeclared, receives, supplies: declared('processes', name) };
    }
    for (const { xml, text, feel } of by.texts) {
      if (xml.localName !== 'message' && xml.localName !== 'signal') continue;
      const [section, name] = [`${xml.localName}s` as const, feel === undefined ? text : undefined];
      if (!throwsEvent(by)) yield receiving(section, name, false);
      else
        yield { by, section, name, isUndeclared: false, supplies: job ? undefined : declared(section, name) };
    }
  }

  #jobExchange(by: ElementData, job: JobDefinition): Exchange {
    const entry = this.#entryOf(job);
    const use = { by, section: 'jobs', name: staticText(job.type), job } as const;
    if (entry !== undefined) {
      const [supplies, receives] = [entry.reads, entry.returns].map((each) => this.shapes.variablesOf(each));
      return { ...use, isUndeclared: false, supplies, receives };
    }
    if (job !== by.job || !isConnectorJob(by.xml, job.type.text))
      return { ...use, isUndeclared: true, receives: ANY_VARIABLES };
    // A connector's job returns no variables of its own, except for an AI agent sub-process, which may return any.
    return {
      ...use,
      isUndeclared: false,
      receives: 'innerInstance' in by.element ? ANY_VARIABLES : undefined,
    };
  }

  #entryOf({ type }: JobDefinition): JobContract | undefined {
    return type.kind === 'static' ? this.contract.jobs.get(type.text) : undefined;
  }

  #throwFrom(by: ElementData): void {
    const { element, job } = by;
    const callersOf = (id: string): readonly ProcessElement[] =>
      [id, undefined].flatMap((key) => this.#callers.get(key) ?? []);
    const raise = (
      type: 'ERROR' | 'ESCALATION',
      code: string | undefined,
      variables: ObjectShape,
    ): boolean => {
      const catchers = catchersOf([element], type, code, callersOf);
      for (const { event, from } of catchers) append(this.throws, event, { from, variables });
      return catchers.length > 0;
    };
    const entry = job && this.#entryOf(job);
    for (const [code, payload] of entry?.throws ?? [])
      if (raise('ERROR', code, this.shapes.variablesOf(payload))) this.caughtErrors.add(payload);
    if (job !== undefined && entry === undefined) {
      const isWorker = element.elementType !== 'USER_TASK' && !isConnectorJob(by.xml, job.type.text);
      raise(
        'ERROR',
        undefined,
        isWorker || settingOf(by.xml, 'errorExpression') ? ANY_VARIABLES : NO_VARIABLES,
      );
    }
    if ('processId' in element && !this.calledBy(element)) {
      raise('ERROR', undefined, ANY_VARIABLES);
      raise('ESCALATION', undefined, NO_VARIABLES);
    }
    if (element.elementType !== 'END_EVENT' && element.elementType !== 'INTERMEDIATE_THROW_EVENT') return;
    const { event } = element;
    if (event.type === 'ERROR') raise(event.type, staticText(event.errorCode), NO_VARIABLES);
    if (event.type === 'ESCALATION') raise(event.type, staticText(event.escalationCode), NO_VARIABLES);
  }
}

export function returnsVariables(element: ProcessElement): boolean {
  return (
    'processId' in element && (element.propagateAllChildVariables || element.outputMappings !== undefined)
  );
}

function staticText({ kind, text }: Expression): string | undefined {
  return kind === 'static' ? text : undefined;
}
