/**
 * Finds the differences between an existing job and its definition in the migration's target process. It also compares the
 * listeners that ran before the job (spec 30 §8.7).
 */
import { RESERVED_HEADER_PREFIX, type ExecutableProcess, type JobDefinition } from '@grevy/bpmn';
import { documentEntries, type JobValue, type JsonDocument, type TaskListenerEvent } from '@grevy/protocol';
import { LINKED_RESOURCES_HEADER } from '../../behaviours/jobs/linked-resources.js';
import { evaluateString } from '../../behaviours/variables/expressions.js';
import type { ElementContext, ExecutableElement } from '../../elements/element.js';
import { declaredByJob, listeners, one, textOf, type Declaration } from './declared-properties.js';
import { compare, type Comparison, type Difference } from './differences.js';
import { restartOf, type MappedInstance, type Migration } from './migration.js';
import { isSameText } from './same-declaration.js';

export function ownJobOf(element: ExecutableElement): JobDefinition | undefined {
  const owner = 'event' in element ? element.event : element;
  return 'job' in owner ? owner.job : undefined;
}

/** Returns the process's job priority, which applies to a job without a priority of its own. */
export function inheritedPriority(
  { jobPriority }: ExecutableProcess,
  job: JobDefinition | undefined,
): readonly Declaration[] {
  return job === undefined ? [] : one('JOB_PRIORITY', textOf(jobPriority));
}

/**
 * Returns the type and headers that a job stores. A type that came from an expression is left out, because a migration compares
 * the expressions instead.
 */
export function storedOfJob(
  job: JobValue,
  source: JobDefinition | undefined,
): NonNullable<Comparison['stored']> {
  const hasLinks = source === undefined || !source.headers.some(({ key }) => key === LINKED_RESOURCES_HEADER);
  return {
    JOB_TYPE: source?.type.kind === 'feel' ? undefined : one('JOB_TYPE', job.type),
    HEADER: declaredHeaders(job.customHeaders).filter(
      ({ name }) => !hasLinks || name !== LINKED_RESOURCES_HEADER,
    ),
  };
}

/** Returns the headers of a job, without the reserved headers that the engine has added. */
export function declaredHeaders(headers: JsonDocument): readonly Declaration[] {
  return documentEntries(headers)
    .filter(([name]) => !name.startsWith(RESERVED_HEADER_PREFIX))
    .flatMap(([name, json]) => one('HEADER', String(JSON.parse(json)), name));
}

export function givesType(
  { processing, key }: ElementContext,
  definition: JobDefinition | undefined,
  job: JobValue | undefined,
): boolean {
  return definition !== undefined && evaluateString(processing, definition.type, key) === job?.type;
}

/**
 * Returns the target's definition for a job, which is the element's own or a listener's. Returns undefined if the target has
 * none.
 * @param context the element instance as it will be after the migration
 */
export function targetDefinitionOf(
  job: JobValue,
  mapped: MappedInstance,
  context: ElementContext,
): JobDefinition | undefined {
  const running = runningListener(job, mapped, context);
  if (running === undefined) return ownJobOf(mapped.target);
  const { sources, targets, position } = running;
  const target = targets[position];
  if (sources[position] === undefined || givesType(context, target, job)) return sources[position] && target;
  // The target process has a different listener at this index. Prefer the running listener's own definition, if it has moved to
  // another index. Otherwise use the listener at this index, unless that one has already run.
  const moved = targets.find((each) => givesType(context, each, job));
  const hasRun = sources
    .slice(0, position)
    .some(({ type }) => isSameText(textOf(type), textOf(target?.type)));
  return moved ?? (hasRun ? undefined : target);
}

/**
 * Compares the running listener, and the listeners before it, with those of the target definition. The element's own job is
 * compared in element-differences.ts.
 */
export function listenerDifferences(
  migration: Migration,
  mapped: MappedInstance,
  context: ElementContext,
): readonly Difference[] {
  const { instance } = mapped;
  const job = migration.processing.state.jobs.get(instance.jobKey)?.value;
  const running = job && runningListener(job, mapped, context);
  if (job === undefined || running === undefined) return [];
  const { event, sources, targets, position } = running;
  const [source, target] = [sources[position], targetDefinitionOf(job, mapped, context)];
  // After the migration, the element continues with the listener at the next index. The listeners before the running one are
  // therefore compared too: if one was added or removed, a listener would be repeated or skipped.
  const count = Math.max(0, target !== undefined && target === targets[position] ? position : position + 1);
  const declared = (
    process: ExecutableProcess,
    list: readonly JobDefinition[],
    own: JobDefinition | undefined,
  ) => [
    ...listeners(event, list.slice(0, count)),
    ...(source && target && own ? [...inheritedPriority(process, own), ...declaredByJob(own)] : []),
  ];
  const isTaskListener = job.jobKind === 'TASK_LISTENER';
  return compare(instance, {
    ownerKey: instance.jobKey,
    elementId: mapped.target.id,
    source: declared(migration.source, sources, source),
    target: declared(migration.target, targets, target),
    stored: storedOfJob(job, source),
    remedyOf({ property }) {
      if (property === 'LISTENERS') return event === 'start' ? restartOf(context) : 'NONE';
      if (target === undefined || (property === 'JOB_TYPE' && givesType(context, target, job)))
        return undefined;
      // A task listener's headers describe the pending change of the task, so they are not compared with the model.
      return isTaskListener && property === 'HEADER' ? undefined : 'RECREATE_JOB';
    },
  });
}

interface RunningListener {
  readonly event: 'start' | 'end' | 'cancel' | TaskListenerEvent;
  readonly sources: readonly JobDefinition[];
  readonly targets: readonly JobDefinition[];
  /** The index of the running listener in the element's list. It is out of range for a global listener. */
  readonly position: number;
}

export function runningListener(
  { jobKind, jobListenerEventType: type }: JobValue,
  { instance, source, target }: MappedInstance,
  { processing: { state } }: ElementContext,
): RunningListener | undefined {
  if (jobKind === 'EXECUTION_LISTENER') {
    const event = type === 'END' ? 'end' : type === 'CANCEL' ? 'cancel' : 'start';
    const position = instance.startedListeners - 1;
    return { event, sources: source.listeners[event], targets: target.listeners[event], position };
  }
  const change = state.userTasks.ofElement(instance.key)?.change;
  if (jobKind !== 'TASK_LISTENER' || change === undefined) return undefined;
  const event = type.toLowerCase() as TaskListenerEvent;
  const listIn = (element: ExecutableElement) => ('task' in element ? element.task.listeners[event] : []);
  const earlierGlobals = change.globalListeners.filter((each) => !each.afterNonGlobal).length;
  return {
    event,
    sources: listIn(source),
    targets: listIn(target),
    position: change.startedListeners - 1 - earlierGlobals,
  };
}
