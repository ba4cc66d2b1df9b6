/** The plan for one element instance, and its records in the order of spec 11 §11.21.2 and spec 30 §8.2. */
import { NO_JSON, type MappingInstruction, type ValueOf } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { ELEMENTS } from '../../elements/registry.js';
import type { TakenSequenceFlow } from '../../state/element-instance.js';
import type { MessageStartLock } from '../../state/message-start-event-subscriptions.js';
import { compareStoredText } from '../../state/storage-order.js';
import { mapCatchEvents } from './catch-event-mapping.js';
import { planCompensations, type CompensationChange } from './compensation-plan.js';
import { CONCURRENT_COMMAND, hasCommandInFlight } from './concurrent-commands.js';
import { planInputCollection } from './input-collection-plan.js';
import {
  definitionFields,
  eventValue,
  isViolation,
  type MappedInstance,
  type Migration,
  type Violation,
} from './migration.js';
import { planReferences } from './reference-plan.js';
import { migrateStartLock, planStartLock } from './start-lock-plan.js';
import { migrateSubscriptions, planSubscriptions, type SubscriptionPlan } from './subscription-plan.js';
import { migrateTokens, planTokens } from './token-plan.js';
import { migrateUserTask, planUserTask, type UserTaskPlan } from './user-task-plan.js';

export interface ElementPlan extends MappedInstance {
  /** The element instance as it is going to be. */
  readonly context: ElementContext;
  readonly references: readonly MappingInstruction[];
  readonly inputCollection: ValueOf<'MULTI_INSTANCE'> | undefined;
  readonly subscriptions: SubscriptionPlan;
  readonly tokens: readonly TakenSequenceFlow[];
  readonly compensations: readonly CompensationChange[];
  readonly startLock: MessageStartLock | undefined;
  readonly userTask: UserTaskPlan | undefined;
}

export function planElement(migration: Migration, mapped: MappedInstance): ElementPlan | Violation {
  if (hasCommandInFlight(migration, mapped)) return CONCURRENT_COMMAND;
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
  const subscriptions = planSubscriptions(migration, mapped.instance, context, catchEvents);
  if (isViolation(subscriptions)) return subscriptions;
  const userTask = planUserTask(mapped, context);
  if (isViolation(userTask)) return userTask;
  return {
    ...mapped,
    context,
    references,
    inputCollection,
    subscriptions,
    tokens,
    compensations,
    startLock,
    userTask,
  };
}

export function migrateElement(migration: Migration, plan: ElementPlan): void {
  const { processing } = migration;
  const { context } = plan;
  processing.event('PROCESS_INSTANCE', 'ELEMENT_MIGRATED', context.key, context.value);
  migrateReferences(migration, plan);
  if (plan.userTask !== undefined) migrateUserTask(context, plan.userTask);
  migrateJob(migration, plan);
  migrateIncidents(migration, plan);
  migrateVariables(migration, plan);
  if (plan.inputCollection !== undefined) {
    processing.event('MULTI_INSTANCE', 'INPUT_COLLECTION_EVALUATED', context.key, plan.inputCollection);
  }
  migrateSubscriptions(context, plan.subscriptions);
  migrateTokens(context, plan.instance, plan.tokens);
  for (const { intent, key, value } of plan.compensations)
    processing.event('COMPENSATION_SUBSCRIPTION', intent, key, value);
  if (plan.startLock !== undefined) migrateStartLock(context, plan.startLock);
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

function migrateReferences({ processing }: Migration, { context, references }: ElementPlan): void {
  if (references.length === 0) return;
  processing.event('PROCESS_INSTANCE_MIGRATION', 'REFERENCES_MIGRATED', context.key, {
    ...eventValue(context),
    mappingInstructions: references,
  });
}

/** What the job was created with, its type and headers, stays. */
function migrateJob(migration: Migration, { instance: { jobKey }, context }: ElementPlan): void {
  const { processing } = migration;
  const job = processing.state.jobs.get(jobKey);
  if (job === undefined) return;
  processing.event('JOB', 'MIGRATED', jobKey, {
    ...job.value,
    ...definitionFields(migration),
    processDefinitionVersion: context.value.version,
    elementId: context.element.id,
  });
}

function migrateIncidents(migration: Migration, { instance, context }: ElementPlan): void {
  const { processing } = migration;
  const { state } = processing;
  for (const key of [state.incidentOfElement(instance.key), state.incidentOfJob(instance.jobKey)]) {
    const incident = key === undefined ? undefined : state.incidents.get(key);
    if (key === undefined || incident === undefined) continue;
    processing.event('INCIDENT', 'MIGRATED', key, {
      ...incident.value,
      ...definitionFields(migration),
      elementId: context.element.id,
    });
  }
}

/** The variables of the element's own scope; their values would only make the records large. */
function migrateVariables(migration: Migration, { instance: { key }, context }: ElementPlan): void {
  const { processing } = migration;
  const variables = [...processing.state.localVariables(key)];
  for (const variable of variables.sort((a, b) => compareStoredText(a.name, b.name))) {
    processing.event('VARIABLE', 'MIGRATED', variable.key, {
      itemIndex: 0,
      basePosition: 0,
      name: variable.name,
      value: NO_JSON,
      scopeKey: key,
      processInstanceKey: context.value.processInstanceKey,
      ...definitionFields(migration),
      tenantId: context.value.tenantId,
    });
  }
}
