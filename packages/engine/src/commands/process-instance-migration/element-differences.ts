/**
 * Compares an element in a migration's source and target process. It finds the differences that matter in an element instance's
 * current life cycle state, and how each can be applied (spec 30 §8.6).
 */
import { EMBEDDED_FORM_PREFIX } from '@grevy/bpmn';
import type { JobValue, KeptPropertyName, MigrationRemedy } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { jobBasedUserTask } from '../user-task/requested-changes.js';
import { declaredByElement, one, type Declaration } from './declared-properties.js';
import { compare, type Comparison, type Difference } from './differences.js';
import { inputDifferences } from './input-differences.js';
import { declaredHeaders, givesType, inheritedPriority, ownJobOf, storedOfJob } from './job-differences.js';
import { restartOf, type MappedInstance, type Migration } from './migration.js';
import { hasTargetAttribute } from './task-update-plan.js';

/** For each property of a BPMN element, the part of a running element instance that stores its evaluated value. */
const HOLDERS = {
  INPUT: 'variables',
  INPUT_ELEMENT: 'variables',
  JOB_TYPE: 'work',
  HEADER: 'work',
  LINKED_RESOURCE: 'work',
  RETRIES: 'scheduling',
  JOB_PRIORITY: 'scheduling',
  ASSIGNEE: 'scheduling',
  CANDIDATE_GROUPS: 'scheduling',
  CANDIDATE_USERS: 'scheduling',
  DUE_DATE: 'scheduling',
  FOLLOW_UP_DATE: 'scheduling',
  TASK_PRIORITY: 'scheduling',
  FORM: 'form',
  LISTENERS: 'activation',
  IMPLEMENTATION: 'activation',
  CALLED_PROCESS: 'activation',
  BUSINESS_ID: 'activation',
  PARENT_VARIABLES: 'activation',
  INPUT_COLLECTION: 'activation',
  ACTIVE_ELEMENTS: 'activation',
  RESULT: 'result',
  OUTPUT: 'outputs',
  // The following properties are compared for each subscription, in event-differences.ts.
  MESSAGE_NAME: 'subscription',
  CORRELATION_KEY: 'subscription',
  SIGNAL_NAME: 'subscription',
  TIMER: 'subscription',
  CONDITION: 'subscription',
} as const satisfies Readonly<Record<KeptPropertyName, string>>;

/**
 * For each part of an element instance, such as its variables or its subscription, how a migration can update that part. A part
 * has no entry if it has not been created yet, or is no longer used.
 */
type Remedies = Partial<Record<(typeof HOLDERS)[KeptPropertyName], MigrationRemedy | undefined>>;

/**
 * Returns the differences that matter for one element instance.
 * @param context the element instance as it will be after the migration
 */
export function elementDifferences(
  migration: Migration,
  mapped: MappedInstance,
  context: ElementContext,
): readonly Difference[] {
  const { instance, source, target } = mapped;
  const job = migration.processing.state.jobs.get(instance.jobKey)?.value;
  const remedies = remediesAtStage(mapped, context, job);
  const isOwnJob = job?.jobKind === 'BPMN_ELEMENT' || job?.jobKind === 'AD_HOC_SUB_PROCESS';
  const inputs = inputDifferences(mapped, remedies[HOLDERS.INPUT]);
  // The element's activation has failed. The only differences that matter are local variables that its input mappings have
  // already created, but that the target process has no mapping for.
  if (instance.state === 'ELEMENT_ACTIVATING' && job === undefined) {
    return inputs
      .filter(
        ({ name, target: text }) =>
          text === '' && context.processing.state.localVariable(instance.key, name) !== undefined,
      )
      .map((each) => ({ ...each, notes: undefined }));
  }
  const others = compare(instance, {
    ownerKey: instance.key,
    elementId: target.id,
    source: [...inheritedPriority(migration.source, ownJobOf(source)), ...declaredByElement(source)],
    target: [...inheritedPriority(migration.target, ownJobOf(target)), ...declaredByElement(target)],
    stored: { ...(isOwnJob && storedOfJob(job, ownJobOf(source))), ...storedOfElement(mapped, context) },
    remedyOf: (declaration) =>
      isWithoutEffect(mapped, context, declaration) ? undefined : remedies[HOLDERS[declaration.property]],
  });
  return [...inputs, ...others];
}

function remediesAtStage(
  mapped: MappedInstance,
  context: ElementContext,
  job: JobValue | undefined,
): Remedies {
  const restart = restartOf(context);
  switch (mapped.instance.state) {
    case 'ELEMENT_ACTIVATING':
      // An element that is still activating either waits for a start listener's job or has an incident. In the second case,
      // resolving the incident repeats the activation.
      return { variables: job === undefined ? restart : 'RECREATE_JOB' };
    case 'ELEMENT_ACTIVATED':
      return { variables: restart, activation: restart, ...remediesOfWork(mapped, context, job) };
    case 'ELEMENT_COMPLETING':
      // A completing element has already done its work, so a migration can no longer change that work. Only the result of a
      // script or a decision can safely be computed again. If an end listener's job is running, the output mappings have already
      // been applied, so the migration cannot change them either.
      return { variables: 'NONE', work: 'NONE', activation: 'NONE', result: restart, outputs: job && 'NONE' };
    case 'ELEMENT_TERMINATING':
      return {};
  }
}

function remediesOfWork(
  { instance, source, target }: MappedInstance,
  { processing }: ElementContext,
  job: JobValue | undefined,
): Remedies {
  if ('task' in target) {
    const task =
      processing.state.userTasks.ofElement(instance.key)?.value ??
      jobBasedUserTask(processing, instance.jobKey);
    if (task === undefined) return {};
    return { variables: 'UPDATE_TASK', work: 'UPDATE_TASK', scheduling: 'UPDATE_TASK', form: 'REPLACE_FORM' };
  }
  if (ownJobOf(source) === undefined || ownJobOf(target) === undefined) return {};
  // An ad-hoc sub-process has no job while its elements run. Its next job will follow the target's definition anyway, so the
  // migration only has to update its variables.
  if (job === undefined) return { variables: 'RECREATE_JOB' };
  return {
    variables: 'RECREATE_JOB',
    work: 'RECREATE_JOB',
    scheduling: 'RECREATE_JOB',
    form: 'REPLACE_FORM',
  };
}

function storedOfElement(
  { instance, source }: MappedInstance,
  { processing: { state } }: ElementContext,
): Comparison['stored'] {
  const task = state.userTasks.ofElement(instance.key)?.value;
  const called = state.elementInstances.get(instance.calledChildInstanceKey)?.value;
  const isConstant = 'processId' in source && source.processId.kind === 'static';
  return {
    ...(task && { HEADER: declaredHeaders(task.customHeaders) }),
    ...(called && isConstant && { CALLED_PROCESS: one('CALLED_PROCESS', called.bpmnProcessId) }),
  };
}

/**
 * When a migration converts a job-based user task to a native one, the task either loses these properties or gets them from the
 * target process (spec 31 §9). They are therefore never reported as keeping their old value.
 */
const SETTLED_BY_CONVERSION: readonly KeptPropertyName[] = [
  'IMPLEMENTATION',
  'JOB_TYPE',
  'RETRIES',
  'JOB_PRIORITY',
  'ASSIGNEE',
  'TASK_PRIORITY',
];

function isWithoutEffect(
  { instance, target }: MappedInstance,
  context: ElementContext,
  { property, name }: Declaration,
): boolean {
  const { processing } = context;
  const native = processing.state.userTasks.ofElement(instance.key)?.value;
  if ('task' in target && native === undefined && SETTLED_BY_CONVERSION.includes(property)) return true;
  // While a user task is still being created, its `creating` listeners are compared in job-differences.ts, and are skipped here.
  if (property === 'LISTENERS' && name === 'creating')
    return processing.state.userTasks.ofElement(instance.key)?.state === 'CREATING';
  const task = native ?? jobBasedUserTask(processing, instance.jobKey);
  if (property === 'FORM')
    return native === undefined && task?.externalFormReference.startsWith(EMBEDDED_FORM_PREFIX) === true;
  if (property === 'JOB_TYPE')
    return givesType(context, ownJobOf(target), processing.state.jobs.get(instance.jobKey)?.value);
  return task !== undefined && hasTargetAttribute(context, task, property);
}
