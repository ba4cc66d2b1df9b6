/** A job whose type the target process has changed is reported, or on request created anew (spec 30 §8.7). */
import type { JobDefinition } from '@grevy/bpmn';
import type { ChangedJobValue, JobValue, TaskListenerEvent } from '@grevy/protocol';
import { evaluateString } from '../../behaviours/variables/expressions.js';
import { createJob, evaluateJob, type EvaluatedJob } from '../../behaviours/jobs/job-creation.js';
import { cancelJobOf } from '../../behaviours/jobs/jobs.js';
import type { ElementContext, ExecutableElement } from '../../elements/element.js';
import { isFailure } from '../../failure.js';
import { textOf } from './changed-events.js';
import { eventValue, type MappedInstance, type Migration, type Violation } from './migration.js';

/** Has at most one of the two. */
export interface JobPlan {
  readonly change?: ChangedJobValue;
  readonly replacement?: EvaluatedJob;
}

/** @param context the element instance as it is going to be */
export function planJob(
  { processing, recreatedJobIds }: Migration,
  mapped: MappedInstance,
  context: ElementContext,
): JobPlan | Violation {
  const job = processing.state.jobs.get(mapped.instance.jobKey)?.value;
  if (job === undefined) return {};
  const [sources, targets] = [definitionsIn(mapped.source, job), definitionsIn(mapped.target, job)];
  const position = positionOf(job, context);
  const [source, target] = [sources[position], targets[position]];
  if (source === undefined || target === undefined) return {};
  const hasTargetType = ({ type }: JobDefinition) => textOf(type) === textOf(target.type);
  const isRequested = recreatedJobIds.has(mapped.target.id);
  // An expression that has not changed is no change, whatever its variables are by now.
  if (!isRequested && target.type.kind === 'feel' && hasTargetType(source)) return {};
  // A listener that has only moved in its list has not changed, and one that has run must not run again.
  if (targets.some(({ type }) => evaluateString(processing, type, context.key) === job.type)) return {};
  if (sources.slice(0, position).some(hasTargetType)) return {};
  if (!isRequested) {
    const kept = source.type.kind === 'feel' ? textOf(source.type) : job.type;
    return { change: { elementId: mapped.target.id, kept, target: textOf(target.type) } };
  }
  const evaluated = evaluateJob(context, target);
  if (isFailure(evaluated))
    return `the job of the element with id '${mapped.target.id}' cannot be created anew: ${evaluated.message}`;
  // The headers of a task listener describe the change that waits for it.
  const { customHeaders } = job.jobKind === 'TASK_LISTENER' ? job : evaluated;
  return { replacement: { ...evaluated, customHeaders } };
}

/** The element instance stays as it is, with its local variables and its subscriptions. */
export function recreateJob(context: ElementContext, { replacement }: JobPlan): void {
  if (replacement === undefined) return;
  const { processing, key } = context;
  const job = processing.state.jobs.get(processing.state.instanceOf(key).jobKey)?.value;
  if (job === undefined) return;
  cancelJobOf(context);
  if (job.jobKind === 'EXECUTION_LISTENER' || job.jobKind === 'TASK_LISTENER')
    processing.event('PROCESS_INSTANCE_MIGRATION', `${job.jobKind}_RESET`, key, eventValue(context));
  createJob(context, replacement, job.jobKind, job.jobListenerEventType);
}

/** The element's own job definition, or the list of listeners to which the job belongs. */
function definitionsIn(
  element: ExecutableElement,
  { jobKind, jobListenerEventType: event }: JobValue,
): readonly JobDefinition[] {
  if (jobKind === 'EXECUTION_LISTENER')
    return element.listeners[event === 'END' ? 'end' : event === 'CANCEL' ? 'cancel' : 'start'];
  if (jobKind === 'TASK_LISTENER')
    return 'task' in element ? element.task.listeners[event.toLowerCase() as TaskListenerEvent] : [];
  const owner = 'event' in element ? element.event : element;
  return 'job' in owner && owner.job !== undefined ? [owner.job] : [];
}

/** The position of a global listener lies outside the list of the model. */
function positionOf({ jobKind }: JobValue, { processing: { state }, key }: ElementContext): number {
  if (jobKind === 'EXECUTION_LISTENER') return state.instanceOf(key).startedListeners - 1;
  const change = state.userTasks.ofElement(key)?.change;
  if (change === undefined) return 0;
  return change.startedListeners - 1 - change.globalListeners.filter((each) => !each.afterNonGlobal).length;
}
