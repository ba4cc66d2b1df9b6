/** On request, a job that differs from its definition in the target is created anew (spec 30 §8.7). */
import { createJob, evaluateJob, type EvaluatedJob } from '../../behaviours/jobs/job-creation.js';
import { cancelJobOf } from '../../behaviours/jobs/jobs.js';
import type { ElementContext } from '../../elements/element.js';
import { isFailure } from '../../failure.js';
import type { Difference } from './differences.js';
import { withFormOf } from './form-plan.js';
import type { InputPlan } from './input-plan.js';
import { givesType, targetDefinitionOf } from './job-differences.js';
import { eventValue, type MappedInstance, type Migration, type Violation } from './migration.js';

/**
 * The successor of the element's job; undefined if the job stays.
 * @param context the element instance as it is going to be
 */
export function planJob(
  { processing, recreatedJobIds }: Migration,
  mapped: MappedInstance,
  context: ElementContext,
  { remedied, inputs }: { readonly remedied: readonly Difference[]; readonly inputs: InputPlan },
): EvaluatedJob | Violation | undefined {
  const job = processing.state.jobs.get(mapped.instance.jobKey)?.value;
  if (job === undefined || !recreatedJobIds.has(mapped.target.id)) return undefined;
  const target = targetDefinitionOf(job, mapped, context);
  if (target === undefined) return undefined;
  // An expression that has not changed may give another type by now.
  if (!remedied.some(({ remedy }) => remedy === 'RECREATE_JOB') && givesType(context, target, job))
    return undefined;
  const withoutForm = { ...target, userTask: target.userTask && { ...target.userTask, form: undefined } };
  const evaluated = evaluateJob(context, withoutForm, inputs.variables);
  return isFailure(evaluated)
    ? `the job of the element with id '${mapped.target.id}' cannot be created anew: ${evaluated.message}`
    : evaluated;
}

/** The element instance stays as it is, with its subscriptions. The job of a user task keeps the form that the migration has given it. */
export function recreateJob(context: ElementContext, successor: EvaluatedJob | undefined): void {
  if (successor === undefined) return;
  const { processing, key } = context;
  const job = processing.state.jobs.get(processing.state.instanceOf(key).jobKey)?.value;
  if (job === undefined) return;
  cancelJobOf(context);
  if (job.jobKind === 'EXECUTION_LISTENER' || job.jobKind === 'TASK_LISTENER')
    processing.event('PROCESS_INSTANCE_MIGRATION', `${job.jobKind}_RESET`, key, eventValue(context));
  // The headers of a task listener describe the change that waits for it.
  const customHeaders =
    job.jobKind === 'TASK_LISTENER'
      ? job.customHeaders
      : withFormOf(job.customHeaders, successor.customHeaders);
  createJob(context, { ...successor, customHeaders }, job.jobKind, job.jobListenerEventType);
}
