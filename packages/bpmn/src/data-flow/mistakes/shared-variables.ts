/**
 * Finds variables that the instances of a parallel multi-instance activity share by mistake. A result is written to the nearest
 * scope that has a variable of its name, or else to the root scope (spec 10 §5.3), so one instance can later read another's
 * result.
 */
import { readExpression } from '@grevy/feel/syntax';
import type { ProcessElement } from '../../model/elements.js';
import { Budget } from '../budget.js';
import type { Point } from '../control-flow.js';
import type { DataFlow } from '../data-flow.js';
import type { ElementData, ModelText } from '../element-data.js';
import { parallelLoopsAround } from '../parallel-branches.js';
import { withFlowScopes } from '../reachability.js';
import { lookUp } from '../scope.js';
import type { Field } from '../shape.js';
import type { Variable } from '../variable.js';
import type { Mistake } from './mistake.js';
import { returnsAll } from './stale-copies.js';

interface VariableRead {
  readonly name: string;
  readonly found: Field | undefined;
  readonly by: ElementData;
  /** The expression in the model that reads the variable. It is absent if a form, a decision or a worker reads it. */
  readonly text?: ModelText | undefined;
}

interface Race {
  readonly writer: ElementData;
  /** Whether a model or the contract file declares that `writer` writes the variable. If not, that is only suspected. */
  readonly isDeclared: boolean;
  readonly isCertain: boolean;
}

export function* sharedVariables(flow: DataFlow): Generator<Mistake> {
  // This analysis gets its own work budget. Using up the budget that the other analyses share would make a strict model check
  // fail.
  const budget = new Budget();
  const reads = [...readsOf(flow)];
  const mistakes = new Map<string, Mistake>();
  for (const read of reads) {
    // A loop's completion condition is meant to read the variables that other iterations have set, so that is no mistake.
    if (read.text?.name === 'completionCondition') continue;
    for (const { innerActivity } of parallelLoopsAround(read.by.element)) {
      const item = flow.dataOf(innerActivity);
      const race = item && new ItemHistory(item, flow, budget).raceAt(read, reads);
      if (item === undefined || race === undefined) continue;
      const id = JSON.stringify([item.process.id, item.element.id, read.name]);
      if (mistakes.get(id)?.isCertain !== true) mistakes.set(id, mistakeOf(item, read, race, flow));
      break;
    }
  }
  yield* mistakes.values();
}

function* readsOf(flow: DataFlow): Generator<VariableRead> {
  for (const { read, by, text } of flow.reads) {
    if (read.kind !== 'variable' || by === undefined || (read.found === undefined && read.mayBeField))
      continue;
    // Skip an output mapping that copies a variable to the same name, such as `room` or `room.id` to `room`. Its source is the
    // result of the element's own job, and not a variable that other iterations share.
    const isOwnResult =
      text?.xml.localName === 'output' &&
      text.xml.attribute('target') === read.name &&
      text.feel?.split('.')[0]?.trim() === read.name;
    if (!isOwnResult) yield { name: read.name, found: read.found, by, text };
  }
  for (const by of flow.models.elements) {
    const declared = by.job && flow.models.contract?.jobs.get(by.job.type.text)?.reads.schema.properties;
    for (const name of Object.keys(declared ?? {}))
      yield { name, found: lookUp(flow.scopesOf(by).local, name), by };
  }
}

function mistakeOf(item: ElementData, { name, by, text }: VariableRead, race: Race, flow: DataFlow): Mistake {
  const writer = `'${race.writer.element.id}'`;
  const reader = text?.name === 'outputElement' ? 'The output element' : `'${by.element.id}'`;
  return {
    kind: 'shared-variable',
    place: { file: item.file, xml: item.xml },
    message:
      `${race.isDeclared ? `${writer} writes '${name}'` : `If ${writer} returns '${name}', it writes that variable`} outside of the item, so all parallel items share it. ` +
      `${reader} reads it later, and can get the value of another item. ` +
      `Give each item its own with this input mapping on '${item.element.id}': ${ownCopyMapping(item, name, flow)}`,
    isCertain: race.isCertain,
  };
}

/** Returns the XML of the input mapping that gives each item of a loop its own variable, with the value from before the loop. */
export function ownCopyMapping(item: ElementData, name: string, flow: DataFlow): string {
  const origins = flow.reaching.originsOf(name, {
    ...flow.positionOf(item, 'entry'),
    scope: flow.scopesOf(item).outer,
  });
  const hasFirstValue = [...origins.keys()].some(
    (origin) => typeof origin !== 'string' && !withFlowScopes(origin.by.element).includes(item.element),
  );
  return `<zeebe:input source="=${hasFirstValue ? name : 'null'}" target="${name}" />`;
}

/**
 * Analyses what one iteration of a multi-instance activity may have done before it reads a variable, by following the control
 * flow backwards.
 */
class ItemHistory {
  constructor(
    private readonly item: ElementData,
    private readonly flow: DataFlow,
    private readonly budget: Budget,
  ) {}

  raceAt(read: VariableRead, allReads: readonly VariableRead[]): Race | undefined {
    const { name, found, by, text } = read;
    const scope = this.flow.scopesOf(this.item).outer.nearest(name);
    const variable = scope.fields.get(name);
    const position = text === undefined ? this.flow.positionOf(by, 'active') : this.flow.positionOfRead(read);
    if (found !== variable || position === undefined) return undefined;
    if (!this.budget.spend(allReads.length / 32 + (variable?.writes.length ?? 0))) return undefined;
    const isLate = text === undefined && waits(by);
    if (variable !== undefined) return this.#declaredRace(read, variable, position.point, isLate, allReads);
    // An output mapping probably reads the result of its own element's job. Other iterations cannot overwrite that result, so
    // there is no race.
    if (text?.xml.localName === 'output' && waits(by)) return undefined;
    const writers = [...this.#before(position.point, isLate)].flatMap(([point, hasWaited]) => {
      const writer = this.flow.dataOf(point.element);
      const isShared = this.flow.reaching.unlistedWriters.get(point)?.scopeOf(name) === scope;
      return writer !== undefined && isShared && receivesVariables(writer) ? [{ writer, hasWaited }] : [];
    });
    return this.#suspectedRace(read, writers, allReads);
  }

  #declaredRace(
    { by }: VariableRead,
    variable: Variable,
    from: Point,
    isLate: boolean,
    allReads: readonly VariableRead[],
  ): Race | undefined {
    const writes = variable.writes.filter((write) => this.#contains(write.by));
    const sources = new Set(writes.map(({ source }) => source));
    const [first] = sources;
    const isFlag = [...sources].every((source) => isConstant(source) && source?.text === first?.text);
    const isTotal = allReads.some(({ found, text }) => found === variable && text && sources.has(text));
    // Sharing is intended for a flag that all items set to the same constant, and for a total that they all add to.
    if ((writes.length > 0 && isFlag) || isTotal) return undefined;
    const writeAt = (point: Point) =>
      writes.find((write) => write.point === point) ??
      variable.writes.find((write) => point.stage === 'result' && returnsFrom(point.element, write.by));
    for (const [point, hasWaited] of this.#before(from, isLate, (each) => writeAt(each) !== undefined)) {
      const writer = writeAt(point) && this.flow.dataOf(point.element);
      if (writer === undefined) continue;
      // Until their first wait state, parallel iterations advance in lockstep, one element at a time. If the write comes before
      // that wait state, all iterations write the variable before any of them reads it.
      const isInStep = writer !== by && this.#isReachedAtOnce(point);
      if (hasWaited || isInStep) return { writer, isDeclared: true, isCertain: true };
    }
    return undefined;
  }

  /**
   * Looks for a race between parallel iterations on a variable whose writer is unknown. There is a race only if a job worker
   * writes the variable. That is assumed if an element is named after the variable, or if a condition or the output element reads
   * it.
   */
  #suspectedRace(
    { name, text }: VariableRead,
    writers: readonly { readonly writer: ElementData; readonly hasWaited: boolean }[],
    allReads: readonly VariableRead[],
  ): Race | undefined {
    const named = writers.filter(({ writer }) => isNamedAfter(writer, name));
    const candidate = (named.length > 0 ? named : writers).findLast(({ hasWaited }) => hasWaited);
    const isDeciding = text?.name === 'outputElement' || text?.name === 'conditionExpression';
    if (candidate === undefined || (named.length === 0 && !isDeciding)) return undefined;
    const controlFlow = this.flow.controlFlowOf(this.item.process);
    const written = controlFlow.at(candidate.writer.element, 'active');
    const isReadEarlier = allReads.some((other) => {
      const isSame =
        other.name === name && other.found === undefined && other.by.process === this.item.process;
      const point = isSame ? this.flow.positionOfRead(other)?.point : undefined;
      return point !== undefined && this.#comesFirst(point, written);
    });
    return isReadEarlier
      ? undefined
      : { writer: candidate.writer, isDeclared: false, isCertain: named.length > 0 && isDeciding };
  }

  #comesFirst(point: Point, later: Point): boolean {
    const data = this.flow.dataOf(point.element);
    if (data !== undefined && this.#contains(data) && point.stage !== 'loop')
      return [...this.#before(later, false)].some(([each]) => each === point);
    return this.flow.controlFlowOf(this.item.process).leadsTo(point, later);
  }

  #isReachedAtOnce(point: Point): boolean {
    return [...this.#before(point, false)].some(([each, hasWaited]) => this.#isStart(each) && !hasWaited);
  }

  /**
   * Yields the points in the control flow that an iteration may have passed before `from`, nearest first. Each comes with whether
   * a wait state lies between it and `from`.
   */
  *#before(
    from: Point,
    isLate: boolean,
    stopsAt: (point: Point) => boolean = () => false,
  ): Generator<readonly [Point, hasWaited: boolean]> {
    const passed = [[from, isLate] as const];
    const seen = [new Set<Point>(), new Set<Point>()];
    for (const [point, hasWaited] of passed) {
      if (!this.budget.spend(1)) return;
      yield [point, hasWaited];
      if (this.#isStart(point) || stopsAt(point)) continue;
      for (const before of point.predecessors) {
        const data = this.flow.dataOf(before.element);
        // A `stage` that is not a string stands for an execution listener. The iteration waits there for the listener's job.
        const isWait =
          typeof point.stage !== 'string' || (before.stage === 'active' && !!data && waits(data));
        const known = seen[Number(hasWaited || isWait)];
        if (known?.has(before) === false) passed.push([before, hasWaited || isWait]);
        known?.add(before);
      }
    }
  }

  #isStart({ element, stage }: Point): boolean {
    return element === this.item.element && stage === 'item';
  }

  #contains({ element }: ElementData): boolean {
    return withFlowScopes(element).includes(this.item.element);
  }
}

/**
 * Whether an element is a wait state. Only at a wait state can one iteration of a multi-instance activity overtake another,
 * because the engine runs all other elements without a pause.
 */
function waits({ element, job }: ElementData): boolean {
  const { elementType, eventType } = element;
  if (elementType === 'PARALLEL_GATEWAY' || elementType === 'INCLUSIVE_GATEWAY')
    return element.incoming.length > 1;
  if (elementType === 'INTERMEDIATE_CATCH_EVENT') return eventType !== 'LINK';
  return job !== undefined || ['USER_TASK', 'RECEIVE_TASK', 'CALL_ACTIVITY'].includes(elementType);
}

function receivesVariables(data: ElementData): boolean {
  const { element, job, connectorResults } = data;
  if (element.elementType === 'CALL_ACTIVITY') return element.propagateAllChildVariables;
  return (
    connectorResults.length === 0 && (job !== undefined || element.eventType === 'MESSAGE' || waits(data))
  );
}

function returnsFrom(call: ProcessElement, { process }: ElementData): boolean {
  return returnsAll(call) && call.processId.text === process.id;
}

function isConstant(source: ModelText | undefined): boolean {
  if (source?.feel === undefined) return source?.xml.localName === 'output';
  const parsed = readExpression(source.feel);
  return parsed.ok && parsed.node.kind === 'literal';
}

/**
 * Whether an element is named after a variable. For example, the task "Reserve a room" is named after `room` and `roomNumber`.
 */
function isNamedAfter({ xml, element, job }: ElementData, variable: string): boolean {
  const wordsOf = (text: string): string[] => text.match(/\p{Lu}?\p{Ll}{3,}/gu) ?? [];
  const [word] = wordsOf(variable);
  const names = [element.id, xml.attribute('name') ?? '', job?.type.text ?? ''].flatMap(wordsOf);
  return names.some((name) => name.toLowerCase() === word?.toLowerCase());
}
