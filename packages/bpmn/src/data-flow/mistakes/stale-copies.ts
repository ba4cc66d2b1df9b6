/**
 * Finds call activities that can undo the writes of other elements. A called process starts with copies of its caller's variables,
 * and by default returns all of them, also those that it has not changed (spec 11 §11.9).
 */
import type { CallActivity, ProcessElement } from '../../model/elements.js';
import { Budget } from '../budget.js';
import type { DataFlow } from '../data-flow.js';
import type { ElementData } from '../element-data.js';
import { followers } from '../followers.js';
import { ParallelBranches, parallelLoopsAround } from '../parallel-branches.js';
import type { Variable, Write } from '../variable.js';
import type { Mistake } from './mistake.js';

type Call = ElementData & { readonly element: CallActivity };

interface Conflict {
  /** The end of the message "This call returns all variables, so its stale copies can overwrite …". */
  readonly text: string;
  readonly isCertain: boolean;
}

/**
 * The elements that can run while a call activity is active. The value is true if the element and the call activity are always
 * started together.
 */
type Rivals = ReadonlyMap<ProcessElement, boolean>;

const REMEDY =
  'Return only its results with output mappings, or set propagateAllChildVariables="false" if it has no results.';

export function* staleCopies(flow: DataFlow): Generator<Mistake> {
  // This analysis has a work budget of its own. Otherwise it could use up the budget that the other analyses share, and a strict
  // model check fails when that budget runs out.
  const budget = new Budget();
  const calls = flow.models.elements.filter((data): data is Call => returnsAll(data.element));
  for (const [process, own] of Map.groupBy(calls, (call) => call.process)) {
    const branches = new ParallelBranches(process, budget);
    for (const call of own) {
      const conflict = outputCollectionConflict(call) ?? conflictWithRivals(call, branches, flow, budget);
      if (conflict === undefined) continue;
      const message = `This call returns all variables, so its stale copies can overwrite ${conflict.text}. ${REMEDY}`;
      yield {
        kind: 'stale-copy',
        place: { file: call.file, xml: call.xml },
        message,
        isCertain: conflict.isCertain,
      };
    }
  }
}

export function returnsAll(element: ProcessElement): element is CallActivity {
  return (
    element.elementType === 'CALL_ACTIVITY' &&
    element.propagateAllChildVariables &&
    element.outputMappings === undefined
  );
}

function outputCollectionConflict(call: Call): Conflict | undefined {
  const [name] = parallelLoopsAround(call.element).flatMap(({ loop }) =>
    loop.protectsOutput ? [] : (loop.output?.collection ?? []),
  );
  if (name === undefined || !call.element.propagateAllParentVariables) return undefined;
  return { text: `the results that other items have added to '${name}'`, isCertain: true };
}

function conflictWithRivals(
  call: Call,
  branches: ParallelBranches,
  flow: DataFlow,
  budget: Budget,
): Conflict | undefined {
  const rivals = new Map<ProcessElement, boolean>();
  const loop = parallelLoopsAround(call.element).at(-1);
  for (const other of loop === undefined ? [] : [call.element, ...followers([loop.innerActivity])])
    rivals.set(other, false);
  for (const [other, isConditional] of branches.beside(call.element))
    rivals.set(other, !isConditional || rivals.get(other) === true);
  if (rivals.size === 0 || !budget.spend(rivals.size + flow.writes.size)) return undefined;
  let suspected: Conflict | undefined;
  for (const conflict of knownConflicts(call, rivals, flow, budget)) {
    if (conflict.isCertain) return conflict;
    suspected ??= conflict;
  }
  return suspected ?? unknownConflict(call, rivals, flow);
}

function* knownConflicts(call: Call, rivals: Rivals, flow: DataFlow, budget: Budget): Generator<Conflict> {
  const callers = new Map(
    [...rivals.keys()].filter(returnsAll).map((other) => [other.processId.text, other]),
  );
  const writerOf = ({ by: { process, element } }: Write): ProcessElement | undefined => {
    if (process === call.process) return element === call.element ? undefined : element;
    return element === process.noneStartEvent ? undefined : callers.get(process.id);
  };
  const { outer } = flow.scopesOf(call);
  const position = { ...flow.positionOf(call, 'entry'), scope: outer };
  for (const name of passedNames(call, flow)) {
    const scope = outer.nearest(name);
    const variable = scope.fields.get(name);
    if (variable === undefined || !budget.spend(variable.writes.length)) continue;
    // If the variable is local to one iteration of a parallel multi-instance activity, the other iterations cannot write it.
    // While the call activity runs, only a parallel branch of the same iteration can.
    const isOfItem = parallelLoopsAround(scope.owner ?? call.process).length > 0;
    const writers = variable.writes
      .flatMap((write) => writerOf(write) ?? [])
      .filter((each) => rivals.has(each));
    const writer = writers.find((each) => rivals.get(each) === true) ?? (isOfItem ? undefined : writers[0]);
    if (writer === undefined) continue;
    // A variable that does not exist before the call is not copied into the called instance.
    const origins = flow.reaching.originsOf(name, position);
    const isCopied = variable.writes.some(
      (write) => origins.has(write) && !rivals.has(writerOf(write) ?? call.process),
    );
    const isOtherItem = writer === call.element;
    if (!isCopied && (isOtherItem || !origins.has('undeclared'))) continue;
    const isCertain =
      isCopied && rivals.get(writer) === true && isReadAfter(call, name, variable, flow, budget);
    yield {
      text: `'${name}', which ${isOtherItem ? 'the call of another item' : `'${writer.id}'`} writes meanwhile`,
      isCertain,
    };
  }
}

/**
 * Returns the names of the variables that a call activity passes to the called process, and that are therefore copied back even
 * if they are unchanged. The targets of its input mappings are among them (spec 10 §5.2).
 */
function passedNames({ element, assignments }: Call, flow: DataFlow): Iterable<string> {
  if (element.propagateAllParentVariables) return flow.writes.keys();
  return assignments.filter(({ kind }) => kind === 'input').map(({ variable }) => variable);
}

function isReadAfter(call: Call, name: string, variable: Variable, flow: DataFlow, budget: Budget): boolean {
  if (!budget.spend((flow.reads.length + flow.models.elements.length) / 8)) return false;
  const { contract, elements } = flow.models;
  const readers = [
    ...flow.reads.flatMap(({ read, by }) =>
      read.kind === 'variable' && read.found === variable ? (by ?? []) : [],
    ),
    ...elements.filter(
      ({ job }) => job && contract?.jobs.get(job.type.text)?.reads.schema.properties?.[name],
    ),
  ];
  const controlFlow = flow.controlFlowOf(call.process);
  const exit = controlFlow.at(call.element, 'exit');
  return readers.some((reader) => controlFlow.leadsTo(exit, flow.positionOf(reader, 'entry').point));
}

/**
 * Finds a worker, user or message that may set variables while the call activity runs, without declaring which ones. The call
 * could overwrite those variables when it returns.
 */
function unknownConflict(call: Call, rivals: Rivals, flow: DataFlow): Conflict | undefined {
  if (!call.element.propagateAllParentVariables) return undefined;
  const writer = [...rivals.keys()].find((element) => {
    const data = flow.dataOf(element);
    if (
      data === undefined ||
      data === call ||
      'eventSubProcesses' in element ||
      data.assignments.some(({ kind }) => kind === 'output')
    )
      return false;
    const unlisted = flow.reaching.unlistedWriters.get(flow.positionOf(data, 'result').point);
    return (
      unlisted !== undefined &&
      unlisted.from === undefined &&
      (returnsAll(element) || !('processId' in element))
    );
  });
  return writer && { text: `the variables that '${writer.id}' changes meanwhile`, isCertain: false };
}
