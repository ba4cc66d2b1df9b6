/**
 * Drafts a contract. It analyses the models with an empty contract, and assigns each variable that is read but not written to a
 * likely writer.
 */
import { isConnectorJob } from '../warnings/external-needs.js';
import { callersByProcessId, caughtErrorCodes } from './caught-errors.js';
import type { Contract, Payload, SchemaObject, SchemaType } from './contract.js';
import { ContractFlow } from './contract-flow.js';
import type { DataFlow, PlacedRead } from './data-flow.js';
import { startsProcess, type ElementData } from './element-data.js';
import { Exchanges, type Exchange, type Section } from './exchanges.js';
import { kindOfLiteral } from './literals.js';
import { ACCEPTED_KINDS } from './mistakes/wrong-types.js';
import type { ModelData } from './model-data.js';
import { isNullable } from './nulls.js';
import { kindOf, type Kind, type Shape } from './shape.js';
import { expectsAbsence } from './violations/wrong-reads.js';

/** The content of a contract file. */
export type ContractDraft = Readonly<Record<Section, Readonly<Record<string, object>>>>;

interface Property {
  readonly name: string;
  readonly schema: SchemaObject;
  readonly isRequired: boolean;
}

const EMPTY: Payload = { line: 0, schema: {} };
const SCHEMA_TYPES: Readonly<Record<Kind, SchemaType | undefined>> = {
  string: 'string',
  number: 'number',
  boolean: 'boolean',
  temporal: 'string',
  object: 'object',
  list: 'array',
  unknown: undefined,
};

export function draftContract(models: ModelData): ContractDraft {
  const writers = new Exchanges(emptyContract([]), models).all.filter(
    ({ by, name, section, isUndeclared }) =>
      name !== undefined &&
      (section === 'processes' ? startsProcess(by) && (isUndeclared || by.form) : isUndeclared),
  );
  const flow = new ContractFlow(models, emptyContract(writers));
  const unwritten = unwrittenByWriter(flow, writers);
  const received = (uses: readonly Exchange[]): SchemaObject =>
    objectSchema(uses.flatMap(({ by, job }) => (job && job !== by.job ? [] : (unwritten.get(by) ?? []))));
  const callers = callersByProcessId(models.processes);
  const section = (name: Section, entryOf: (uses: readonly Exchange[]) => object): Record<string, object> =>
    Object.fromEntries([...usesIn(writers, name)].map(([key, uses]) => [key, entryOf(uses)]));
  return {
    processes: section('processes', (uses) => ({ start: received(uses) })),
    jobs: section('jobs', (uses) => {
      const tasks = uses.flatMap(({ by, job }) => (job === by.job ? by.element : []));
      const codes = caughtErrorCodes(tasks, (id) => callers.get(id) ?? []).filter(Boolean);
      return {
        reads: objectSchema(inputsOf(flow, uses)),
        returns: received(uses),
        ...(codes.length > 0 && {
          throws: Object.fromEntries(codes.map((code) => [code, objectSchema(unwritten.get(code) ?? [])])),
        }),
      };
    }),
    messages: section('messages', received),
    signals: section('signals', received),
    userTasks: section('userTasks', received),
  };
}

function usesIn(writers: readonly Exchange[], wanted: Section): ReadonlyMap<string, readonly Exchange[]> {
  return Map.groupBy(
    writers.filter(({ section }) => section === wanted),
    ({ name = '' }) => name,
  );
}

function emptyContract(writers: readonly Exchange[]): Contract {
  const entries = <Entry>(section: Section, entry: Entry): ReadonlyMap<string, Entry> =>
    new Map([...usesIn(writers, section).keys()].map((name) => [name, entry]));
  return {
    file: '',
    processes: entries('processes', EMPTY),
    jobs: entries('jobs', { line: 0, reads: EMPTY, returns: EMPTY, throws: new Map() }),
    messages: entries('messages', EMPTY),
    signals: entries('signals', EMPTY),
    userTasks: entries('userTasks', EMPTY),
  };
}

/**
 * Groups the variables that the models read but never write. Each group has the same likely source: either an element that
 * receives variables from outside, such as a service task, or a BPMN error code.
 */
function unwrittenByWriter(
  flow: ContractFlow,
  writers: readonly Exchange[],
): ReadonlyMap<ElementData | string | undefined, readonly Property[]> {
  const receivers = new Map(
    writers.filter(({ by, job }) => !job || job === by.job).map(({ by }) => [by.element, by]),
  );
  const kinds = new Map(flow.reads.flatMap(kindFromUse));
  const writersOf = (name: string, placed: PlacedRead): readonly (ElementData | string | undefined)[] => {
    const { by } = placed;
    const position = flow.positionOfRead(placed);
    if (by === undefined || position === undefined) return [];
    const isResult = position.point.stage === 'result' || position.point.stage === 'output';
    const own = receivers.get(by.element) ?? by.texts.find(({ xml }) => xml.localName === 'error')?.text;
    if (isResult && own) return [own];
    const earlier = flow.reaching
      .pathTo(position, name)
      .flatMap((element) => receivers.get(element) ?? [])
      .filter((each) => each !== by);
    const shown = earlier.find(({ example }) => example && Object.hasOwn(example, name));
    const starts =
      earlier[0]?.process.startEvents
        .flatMap((start) => receivers.get(start) ?? [])
        .filter(({ form }) => !form) ?? [];
    return shown || starts.length === 0 ? [shown ?? earlier.at(-1)] : starts;
  };
  const found = flow.reads.flatMap((placed) => {
    const { read, by } = placed;
    if (read.kind !== 'variable' || read.mayBeField || read.name === 'camunda') return [];
    const { name, value, isGuarded } = read;
    // If an element reads a variable that nothing writes, the draft declares that a start, worker or message provides it. That is
    // skipped if the element copes without the variable: the declaration would be a guess, and would hide a warning of `grevy
    // check`.
    const isOfTemplate =
      read.isConditional === true && by?.job !== undefined && isConnectorJob(by.xml, by.job.type.text);
    const isResult = placed.text?.xml.localName === 'output' && by !== undefined && receivers.has(by.element);
    const isNeeded =
      value?.presence === 'missing' && (isResult || !(isOfTemplate || expectsAbsence(placed, flow)));
    const type = SCHEMA_TYPES[kinds.get(name) ?? 'unknown'];
    const schema = { ...(type && { type }), description: `Read by ${by?.element.id}` };
    return (isNeeded ? writersOf(name, placed) : []).map((writer) => ({
      writer,
      name,
      schema,
      isRequired: !isGuarded && !(typeof writer === 'object' && writer.form),
    }));
  });
  return Map.groupBy(found, ({ writer }) => writer);
}

function kindFromUse({ read, text }: PlacedRead): readonly (readonly [name: string | undefined, Kind])[] {
  if (read.kind === 'comparison' && read.operand.isVariable === true && read.other.kind === 'literal') {
    const kind = kindOfLiteral(read.other.value);
    return kind === undefined ? [] : [[read.operand.name, kind]];
  }
  if (read.kind !== 'variable' || text?.feel?.trim() !== read.name) return [];
  const [kind, other] = ACCEPTED_KINDS[text.expected];
  return kind === undefined || other !== undefined ? [] : [[read.name, kind]];
}

/**
 * Returns the input variables of a job type, as far as the tasks' input mappings show them. The models do not reveal which other
 * variables the worker reads.
 */
function inputsOf(flow: DataFlow, uses: readonly Exchange[]): readonly Property[] {
  const inputs = uses.flatMap(({ by, job }) => {
    const mapped =
      job === by.job ? by.assignments.filter(({ kind }) => kind === 'input' || kind === 'item') : [];
    return [...new Set(mapped.map(({ variable }) => variable))].map((name) => ({
      name,
      shape: flow.valueAt(name, flow.positionOf(by, 'active')).shape,
    }));
  });
  return [...Map.groupBy(inputs, ({ name }) => name)].map(([name, all]) => ({
    name,
    schema: schemaOf(flow.models.budget.union(all.map(({ shape }) => shape))),
    isRequired: all.length === uses.length,
  }));
}

function schemaOf(shape: Shape): SchemaObject {
  const type = SCHEMA_TYPES[kindOf(shape)];
  if (type === undefined) return {};
  const fields = shape.object?.extent === 'partial' ? [] : [...(shape.object?.fields ?? [])];
  return {
    ...objectSchema(
      fields.map(([name, field]) => ({
        name,
        schema: schemaOf(field.shape),
        isRequired: field.isOptional !== true,
      })),
    ),
    type: isNullable(shape) ? [type, 'null'] : type,
    ...(shape.item && { items: schemaOf(shape.item) }),
  };
}

function objectSchema(properties: readonly Property[]): SchemaObject {
  if (properties.length === 0) return {};
  const required = [...new Set(properties.flatMap(({ name, isRequired }) => (isRequired ? name : [])))];
  return {
    type: 'object',
    ...(required.length > 0 && { required }),
    properties: Object.fromEntries(properties.map(({ name, schema }) => [name, schema])),
  };
}
