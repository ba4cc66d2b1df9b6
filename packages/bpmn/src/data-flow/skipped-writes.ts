/** Finds the variables that a process reads ahead of a migrated instance, but writes only in steps that the instance has passed. */
import type { ExecutableProcess, ProcessElement } from '../model/elements.js';
import type { ControlFlow, Point } from './control-flow.js';
import { InferredFlow } from './inferred-flow.js';
import type { DataFlow, PlacedRead } from './data-flow.js';
import type { ElementData } from './element-data.js';
import { groupBy } from './group-by.js';
import { isMappingOfUnknownResult } from './mistakes/unknown-writers.js';
import type { ModelData } from './model-data.js';
import { lookUp } from './scope.js';
import { Variable, type Write } from './variable.js';

/** An active element, or a sequence flow on which a token waits. */
export interface Token {
  readonly elementId: string;
  readonly isMultiInstanceBody: boolean;
  /** Resolving the element's incident evaluates its expressions again. */
  readonly isRepeated: boolean;
  /** The local variables of the element and of the scopes around it. */
  readonly locals: readonly { readonly name: string; readonly elementId: string }[];
}

export interface InstanceState {
  /** The names in the root scope. */
  readonly variables: readonly string[];
  readonly tokens: readonly Token[];
}

export interface SkippedWrite {
  readonly name: string;
  readonly writtenBy: string;
  readonly readBy: string;
}

interface Use {
  readonly name: string;
  readonly reads: Set<Point>;
  readonly writes: ReadonlySet<Point>;
}

export class SkippedWrites {
  readonly #controlFlow: ControlFlow;
  readonly #uses: readonly Use[];
  readonly #known = new Map<string, readonly SkippedWrite[]>();

  /** @param models the process alone, with its forms and decisions */
  constructor(
    private readonly process: ExecutableProcess,
    models: ModelData,
  ) {
    const flow = new InferredFlow(models);
    this.#controlFlow = flow.controlFlowOf(process);
    this.#uses = usesOf(flow);
  }

  /** At most one for each name. Instances in the same state share their result. */
  of({ variables, tokens }: InstanceState): readonly SkippedWrite[] {
    const present = new Set(variables);
    const absent = this.#uses.filter(({ name }) => !present.has(name));
    const state = JSON.stringify([tokens, absent.map(({ name }) => name)]);
    const skipped = this.#known.get(state) ?? this.#find(absent, tokens);
    this.#known.set(state, skipped);
    return skipped;
  }

  #find(uses: readonly Use[], tokens: readonly Token[]): readonly SkippedWrite[] {
    const positions = [
      ...tokens.flatMap((token) => this.#lastPointOf(token).map((last) => ({ last, locals: token.locals }))),
      { last: this.#controlFlow.started, locals: [] },
    ];
    const current = positions.map(({ last }) => last);
    const passed = closureOf(current, earlierPoints);
    const ahead = closureOf(current.flatMap(pendingPoints), laterPoints);
    const skipped = new Map<string, SkippedWrite>();
    for (const { name, reads, writes } of uses) {
      const writer = [...writes].find((point) => passed.has(point));
      if (writer === undefined) continue;
      // A write that is still to come may be on a parallel branch, so it need not lie on every path to the read.
      const coming = [...writes].filter((point) => ahead.has(point) && !passed.has(point));
      const supplied = closureOf(coming, ({ successors, rank }) =>
        successors.filter((next) => next.rank > rank),
      );
      const unwritten = (points: readonly Point[]): readonly Point[] =>
        points.filter((point) => !writes.has(point));
      const [reader] = positions.flatMap(({ last, locals }) =>
        [...closureOf(unwritten(pendingPoints(last)), (point) => unwritten(laterPoints(point)))]
          .filter((point) => reads.has(point) && !supplied.has(point))
          .filter(
            ({ element }) =>
              !locals.some((local) => local.name === name && isWithin(element, local.elementId)),
          ),
      );
      if (reader !== undefined)
        skipped.set(name, { name, writtenBy: writer.element.id, readBy: reader.element.id });
    }
    return [...skipped.values()];
  }

  /** The last point that a token has passed. The inner instances of a multi-instance activity stand for its body. */
  #lastPointOf({ elementId, isMultiInstanceBody, isRepeated }: Token): readonly Point[] {
    const element = this.process.elementsById.get(elementId);
    if (element === undefined || (isMultiInstanceBody && !isRepeated)) return [];
    const isAtEntry = isMultiInstanceBody || element.elementType === 'SEQUENCE_FLOW';
    return [this.#controlFlow.at(element, isAtEntry ? 'entry' : isRepeated ? 'loop' : 'active')];
  }
}

/** Reads that expect null count too: without its variable, `isFraud = true` silently takes the wrong flow. */
function usesOf(flow: DataFlow): readonly Use[] {
  const linkOf = ({ form, texts }: ElementData): unknown =>
    form ?? texts.find(({ name }) => name === 'decisionId')?.text;
  const users = groupBy(flow.models.elements, linkOf);
  const uses = new Map<Variable, Use>();
  for (const placed of flow.reads) {
    const { read, by, text } = placed;
    if (by === undefined || read.kind !== 'variable') continue;
    const { name, found } = read;
    if (!(found instanceof Variable) || found.writes.some((write) => isOwnMapping(write, placed))) continue;
    const use = uses.get(found) ?? {
      name,
      reads: new Set(),
      writes: new Set(found.writes.map(({ point }) => point)),
    };
    uses.set(found, use);
    // The data flow lists the reads of a form or a decision only for the first of the elements that share it.
    const readers = text
      ? [by]
      : users
          .get(linkOf(by))
          ?.filter((user) => user === by || lookUp(flow.scopesOf(user).local, name) === found);
    for (const { point } of readers?.flatMap((reader) => flow.positionOfRead({ by: reader, text }) ?? []) ??
      [])
      use.reads.add(point);
  }
  return [...uses.values()];
}

/** A mapping sees the targets of its element's other mappings, and the output mapping `total` = `total` reads the worker's result. */
function isOwnMapping({ by, source }: Write, read: PlacedRead): boolean {
  if (by !== read.by || source?.name !== 'source' || source.xml.localName !== read.text?.xml.localName)
    return false;
  return source !== read.text || isMappingOfUnknownResult(read);
}

/** The points themselves, and all that their neighbours lead to. */
function closureOf(
  points: readonly Point[],
  neighbours: (point: Point) => readonly Point[],
): ReadonlySet<Point> {
  const found = new Set(points);
  for (const point of found) for (const neighbour of neighbours(point)) found.add(neighbour);
  return found;
}

/** Without the way back of a loop, on which every point would be earlier than every other. */
function earlierPoints({ predecessors, rank }: Point): readonly Point[] {
  return predecessors.filter((previous) => previous.rank < rank);
}

/** A parallel multi-instance activity starts no further instance when one completes. */
function laterPoints({ successors, element, stage }: Point): readonly Point[] {
  const isParallel =
    'flowScope' in element && 'loop' in element.flowScope && !element.flowScope.loop.isSequential;
  return isParallel && stage !== 'loop' ? successors.filter((next) => next.stage !== 'item') : successors;
}

/** An active sub-process has passed its start event, and the tokens inside it say what is still to come there. */
function pendingPoints({ successors }: Point): readonly Point[] {
  return successors.filter(
    ({ element, stage }) => element.elementType !== 'START_EVENT' || stage !== 'entry',
  );
}

function isWithin(element: ProcessElement, scopeId: string): boolean {
  return element.id === scopeId || ('flowScope' in element && isWithin(element.flowScope, scopeId));
}
