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
 * Returns the job that replaces the element's job, or undefined if the job stays.
 * @param context the element instance as it will be after the migration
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
  // An unchanged expression may now evaluate to a different job type, which also requires a new job.
  if (!remedied.some(({ remedy }) => remedy === 'RECREATE_JOB') && givesType(context, target, job))
    return undefined;
  const withoutForm = { ...target, userTask: target.userTask && { ...target.userTask, form: undefined } };
  const evaluated = evaluateJob(context, withoutForm, inputs.variables);
  return isFailure(evaluated)
    ? `the job of the element with id '${mapped.target.id}' cannot be created anew: ${evaluated.message}`
    : evaluated;
}

/**
 * Replaces the element's job, and leaves the element and its subscriptions unchanged. A user task's job keeps its migrated form.
 */
export function recreateJob(context: ElementContext, successor: EvaluatedJob | undefined): void {
  if (successor === undefined) return;
  const { processing, key } = context;
  const job = processing.state.jobs.get(processing.state.instanceOf(key).jobKey)?.value;
  if (job === undefined) return;
  cancelJobOf(context);
  if (job.jobKind === 'EXECUTION_LISTENER' || job.jobKind === 'TASK_LISTENER')
    processing.event('PROCESS_INSTANCE_MIGRATION', `${job.jobKind}_RESET`, key, eventValue(context));
  // A task listener's headers describe the pending change of the task, so they are kept.
  const customHeaders =
    job.jobKind === 'TASK_LISTENER'
      ? job.customHeaders
      : withFormOf(job.customHeaders, successor.customHeaders);
  createJob(context, { ...successor, customHeaders }, job.jobKind, job.jobListenerEventType);
}
