/** The plan for one element instance: all that is checked and evaluated before the first record is written. */
import type { JsonDocument, MappingInstruction, ValueOf } from '@grevy/protocol';
import type { EvaluatedJob } from '../../behaviours/jobs/job-creation.js';
import type { ElementContext } from '../../elements/element.js';
import { ELEMENTS } from '../../elements/registry.js';
import type { TakenSequenceFlow } from '../../state/element-instance.js';
import { isFinished } from '../../state/job.js';
import type { MessageStartLock } from '../../state/message-start-event-subscriptions.js';
import { mapCatchEvents } from './catch-event-mapping.js';
import { planCompensations, type CompensationChange } from './compensation-plan.js';
import { isRemedied, type Difference } from './differences.js';
import { elementDifferences } from './element-differences.js';
import { planJobHeaders } from './form-plan.js';
import { planInputCollection } from './input-collection-plan.js';
import { planInputs, type InputPlan } from './input-plan.js';
import { listenerDifferences } from './job-differences.js';
import { planJob } from './job-plan.js';
import {
  definitionFields,
  isViolation,
  type MappedInstance,
  type Migration,
  type Violation,
} from './migration.js';
import { planReferences } from './reference-plan.js';
import { planStartLock } from './start-lock-plan.js';
import { planSubscriptions, type SubscriptionPlan } from './subscription-plan.js';
import { planTaskUpdate } from './task-update-plan.js';
import { planTokens } from './token-plan.js';
import { planUserTask, type UserTaskPlan } from './user-task-plan.js';

export interface ElementPlan extends MappedInstance {
  /** The element instance as it will be after the migration. */
  readonly context: ElementContext;
  readonly references: readonly MappingInstruction[];
  readonly inputCollection: ValueOf<'MULTI_INSTANCE'> | undefined;
  readonly subscriptions: SubscriptionPlan;
  readonly tokens: readonly TakenSequenceFlow[];
  readonly compensations: readonly CompensationChange[];
  readonly startLock: MessageStartLock | undefined;
  readonly userTask: UserTaskPlan | undefined;
  readonly jobHeaders: { readonly customHeaders: JsonDocument } | undefined;
  readonly inputs: InputPlan;
  readonly newJob: EvaluatedJob | undefined;
  /** The differences that remain after the migration, because the client has requested no remedy for them. */
  readonly kept: readonly Difference[];
}

export function planElement(migration: Migration, mapped: MappedInstance): ElementPlan | Violation {
  const catchEvents = mapCatchEvents(migration, mapped);
  if (isViolation(catchEvents)) return catchEvents;
  const references = planReferences(migration, mapped, catchEvents);
  if (isViolation(references)) return references;
  const inputCollection = planInputCollection(migration, mapped);
  if (isViolation(inputCollection)) return inputCollection;
  const tokens = planTokens(migration, mapped);
  if (isViolation(tokens)) return tokens;
  const compensations = planCompensations(migration, mapped.instance.key);
  if (isViolation(compensations)) return compensations;
  const startLock = planStartLock(migration, mapped);
  if (isViolation(startLock)) return startLock;
  const context = contextInTarget(migration, mapped);
  const subscriptions = planSubscriptions(migration, mapped, context, catchEvents);
  if (isViolation(subscriptions)) return subscriptions;
  const work = planWork(migration, mapped, context);
  if (isViolation(work)) return work;
  return {
    context,
    references,
    inputCollection,
    subscriptions,
    tokens,
    compensations,
    startLock,
    ...mapped,
    ...work,
    kept: [...subscriptions.differences, ...work.kept],
  };
}

/** Plans the migration of an element instance's job or user task, and of its inputs. */
function planWork(
  migration: Migration,
  mapped: MappedInstance,
  context: ElementContext,
): Pick<ElementPlan, 'userTask' | 'jobHeaders' | 'inputs' | 'newJob' | 'kept'> | Violation {
  // A new job would repeat the work whose result waits for the resumption.
  const isDone = isFinished(migration.processing.state.jobs.get(mapped.instance.jobKey));
  const differences = [
    ...elementDifferences(migration, mapped, context),
    ...listenerDifferences(migration, mapped, context),
  ].map((each): Difference =>
    isDone && each.remedy === 'RECREATE_JOB' ? { ...each, remedy: 'NONE' } : each,
  );
  const remedied = differences.filter((each) => isRemedied(migration, each));
  const inputs = planInputs(mapped, context, remedied);
  if (isViolation(inputs)) return inputs;
  const task = planUserTask(migration, mapped, context);
  if (isViolation(task)) return task;
  const userTask = task && planTaskUpdate(task, context, { remedied, inputs });
  if (isViolation(userTask)) return userTask;
  const jobHeaders = planJobHeaders(migration, mapped, context);
  if (isViolation(jobHeaders)) return jobHeaders;
  const newJob = isDone ? undefined : planJob(migration, mapped, context, { remedied, inputs });
  if (isViolation(newJob)) return newJob;
  return {
    userTask,
    jobHeaders,
    inputs,
    newJob,
    kept: differences.filter((each) => !isRemedied(migration, each)),
  };
}

function contextInTarget(
  migration: Migration,
  { instance: { key, value }, target: element }: MappedInstance,
): ElementContext {
  const { processing, target, targetDefinition } = migration;
  const migrated = {
    ...value,
    ...definitionFields(migration),
    version: targetDefinition.version,
    elementId: element.id,
    bpmnEventType: element.eventType,
  };
  return { processing, process: target, element, key, value: migrated, elements: ELEMENTS };
}
