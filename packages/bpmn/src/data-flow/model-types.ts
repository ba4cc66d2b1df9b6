/** The names and variables by which programs use the models. `grevy types` prints them as TypeScript. */
import type { JobDefinition } from '../model/job-definition.js';
import { callersByProcessId, caughtErrorCodes } from './caught-errors.js';
import { DataFlow } from './data-flow.js';
import type { ElementData } from './element-data.js';
import { groupBy } from './group-by.js';
import type { ModelData } from './model-data.js';
import { mergeFields, STRING, type Fields, type ObjectShape, type Shape } from './shape.js';
import { TypedVariables, type VariableSet } from './typed-variables.js';

/** The key `undefined` stands for the names that are expressions. */
export type ByName<Entry> = ReadonlyMap<string | undefined, Entry>;

export interface ModelTypes {
  readonly processes: ByName<{ start: Fields; variables: VariableSet; elementIds: readonly string[] }>;
  readonly jobTypes: ByName<JobType>;
  readonly messages: ByName<VariableSet>;
  readonly signals: ByName<VariableSet>;
  readonly decisions: ByName<{ input: Fields; output: Shape }>;
  readonly userTasks: ByName<VariableSet>;
  /** False if the budget did not suffice, so that variables are missing. The names are always complete. */
  readonly hasAllVariables: boolean;
}

interface JobType {
  readonly input: VariableSet;
  readonly output: VariableSet;
  readonly headers: ObjectShape;
  /** The empty code stands for all. */
  readonly errorCodes: readonly string[];
  readonly elementIds: readonly string[];
}

interface Job {
  readonly data: ElementData;
  readonly job: JobDefinition;
}

export function modelTypesOf(models: ModelData): ModelTypes {
  const { elements } = models;
  const variables = new TypedVariables(new DataFlow(models));
  const callers = callersByProcessId(models.processes);
  const jobTypeOf = (jobs: readonly Job[]): JobType => {
    const owners = [...new Set(jobs.map(({ data }) => data))];
    const early = new Set(jobs.filter(isBeforeLoop).map(({ data }) => data));
    return {
      input: variables.seenBy(owners, (data) => early.has(data)),
      output: variables.sentTo(owners),
      headers: headersOf(jobs),
      errorCodes: caughtErrorCodes(
        owners.map(({ element }) => element),
        (id) => [id, undefined].flatMap((key) => callers.get(key) ?? []),
      ),
      elementIds: owners.map(({ element }) => element.id),
    };
  };
  const events = (type: 'message' | 'signal'): ByName<VariableSet> => {
    const uses = elements.flatMap((data) =>
      data.texts.flatMap((text) => (text.xml.localName === type ? { data, ...text } : [])),
    );
    const byName = groupBy(uses, ({ text, feel }) => (feel === undefined ? text : undefined));
    return mapValues(byName, (group) => variables.sentTo(group.map(({ data }) => data)));
  };
  const jobs = elements.flatMap((data) =>
    [data.job ?? [], data.listeners].flat().map((job) => ({ data, job })),
  );
  const userTasks = elements.filter(({ element }) => element.elementType === 'USER_TASK');
  return {
    processes: new Map(
      [...groupBy(elements, ({ process }) => process)].map(([process, members]) => [
        process.id,
        {
          start:
            members.find(({ element }) => element === process.noneStartEvent)?.form?.submitted('whole') ??
            new Map(),
          variables: variables.ofProcess(process, members),
          elementIds: process.elements.map(({ id }) => id),
        },
      ]),
    ),
    jobTypes: mapValues(
      groupBy(jobs, ({ job: { type } }) => (type.kind === 'static' ? type.text : undefined)),
      jobTypeOf,
    ),
    messages: events('message'),
    signals: events('signal'),
    decisions: mapValues(models.decisions, (decision) => ({
      input: decision.inputs(),
      output: decision.shape,
    })),
    userTasks: mapValues(
      groupBy(userTasks, ({ element }) => element.id),
      (tasks) => variables.sentTo(tasks, true),
    ),
    hasAllVariables: !models.budget.isExhausted,
  };
}

function isBeforeLoop({ data: { element }, job }: Job): boolean {
  return (
    'flowScope' in element && 'loop' in element.flowScope && element.flowScope.listeners.start.includes(job)
  );
}

/** The engine adds headers of its own for user tasks and linked resources. */
function headersOf(jobs: readonly Job[]): ObjectShape {
  const isOpen = jobs.some(
    ({ data, job }) => data.element.elementType === 'USER_TASK' || job.linkedResources.length > 0,
  );
  const fields = mergeFields(
    jobs.map(({ job }) => new Map(job.headers.map(({ key }) => [key, { shape: STRING }]))),
  );
  return { fields, extent: isOpen ? 'partial' : 'whole' };
}

function mapValues<Value, Result>(map: ByName<Value>, convert: (value: Value) => Result): ByName<Result> {
  return new Map([...map].map(([name, value]) => [name, convert(value)]));
}
