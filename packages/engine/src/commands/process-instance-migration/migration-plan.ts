/** Checks a migration and plans its records, without writing any (spec 30 §8). */
import { keyToText, type Key, type ValueOf } from '@grevy/protocol';
import { errorMessageOf } from '@grevy/protocol/error-reason';
import type { Processing } from '../../kernel/processing.js';
import { notFound, Rejection } from '../../kernel/rejection.js';
import { findProcessInstance } from '../../permissions/find-process-instance.js';
import { type NeededPermission, onProcess } from '../../permissions/guarded.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { CONCURRENT_COMMAND, deferredStep, hasCommandInFlight } from './concurrent-commands.js';
import { planElement, type ElementPlan } from './element-plan.js';
import { mapInstance } from './element-rules.js';
import { fingerprintOf } from './fingerprint.js';
import { bypassedJobLimit } from './job-limit-rule.js';
import { isViolation, type Migration, type Violation } from './migration.js';
import {
  duplicateSources,
  unknownCatchEvent,
  unknownElements,
  unknownJobElement,
  unknownNativeTask,
  unknownUserTask,
} from './migration-rules.js';
import { tokenConflictsOf } from './token-conflicts/token-conflicts.js';

export interface MigrationPlan {
  readonly migration: Migration;
  /** The plans of the element instances, breadth first. Called process instances are not included. */
  readonly elements: readonly ElementPlan[];
}

/** The process instance to migrate, and its target definition. */
export interface MigrationSubject {
  readonly instance: ElementInstance;
  readonly targetDefinition: Migration['targetDefinition'];
}

export function findMigrationSubject(
  processing: Processing,
  value: ValueOf<'PROCESS_INSTANCE_MIGRATION'>,
): MigrationSubject | Rejection {
  const { processInstanceKey, targetProcessDefinitionKey } = value;
  const instance = findProcessInstance(processing, processInstanceKey);
  if (instance === undefined) {
    return notFound(
      `Expected to migrate process instance but no process instance found with key '${keyToText(processInstanceKey)}'`,
    );
  }
  const duplicates = duplicateSources(value);
  if (duplicates !== undefined) return violated(instance, duplicates, 'INVALID_ARGUMENT');
  const targetDefinition = processing.state.processDefinitions.get(targetProcessDefinitionKey)?.value;
  if (targetDefinition?.tenantId === instance.value.tenantId) return { instance, targetDefinition };
  return notFound(
    `Expected to migrate process instance to process definition but no process definition found with key '${keyToText(targetProcessDefinitionKey)}'`,
  );
}

export function toMigrate({ instance, targetDefinition }: MigrationSubject): readonly NeededPermission[] {
  return [instance.value, targetDefinition].map((each) => onProcess('UPDATE_PROCESS_INSTANCE', each));
}

export function planMigration(
  processing: Processing,
  { instance, targetDefinition }: MigrationSubject,
  value: ValueOf<'PROCESS_INSTANCE_MIGRATION'>,
): MigrationPlan | Rejection {
  const { state } = processing;
  const targetKey = targetDefinition.processDefinitionKey;
  if (state.activeProcess(targetKey) === undefined)
    return violated(
      instance,
      `the target process definition '${keyToText(targetKey)}' has been deleted, and is draining.`,
    );
  if (state.isBanned(instance.key)) return violated(instance, 'it is banned.');
  if (state.suspensions.repairs.has(instance.key))
    return violated(instance, 'an earlier migration or modification has not finished.');
  const migration = migrationOf(processing, instance.value.processDefinitionKey, value);
  const unknown =
    unknownElements(migration) ??
    unknownCatchEvent(migration) ??
    unknownJobElement(migration) ??
    unknownUserTask(migration) ??
    unknownNativeTask(migration);
  if (unknown !== undefined) return violated(instance, unknown, 'INVALID_ARGUMENT');
  const plan = planInstance(migration, instance);
  if (plan instanceof Rejection || value.fingerprint === '') return plan;
  const fingerprint = fingerprintOf(plan.elements, tokenConflictsOf(migration, plan.elements));
  return fingerprint === value.fingerprint
    ? plan
    : new Rejection('INVALID_STATE', errorMessageOf('MOVED_SINCE_DRY_RUN', keyToText(instance.key)));
}

export function migrationOf(
  processing: Processing,
  sourceDefinitionKey: Key,
  value: ValueOf<'PROCESS_INSTANCE_MIGRATION'>,
): Migration {
  const { state } = processing;
  const { processInstanceKey, mappingInstructions, mapsEqualIds, resubscribedIds } = value;
  const targetDefinition = state.processDefinitions.getOrThrow(value.targetProcessDefinitionKey).value;
  return {
    processing,
    processInstanceKey,
    source: state.processModel(sourceDefinitionKey),
    target: state.processModel(targetDefinition.processDefinitionKey),
    targetDefinition,
    targetIds: new Map(
      mappingInstructions.map(({ sourceElementId, targetElementId }) => [sourceElementId, targetElementId]),
    ),
    mapsEqualIds,
    resubscribedIds: new Set(resubscribedIds),
    recreatedJobIds: new Set(value.recreatedJobIds),
    replacedFormIds: new Set(value.replacedFormIds),
    updatedTaskIds: new Set(value.updatedTaskIds),
    reportsCompensations: value.reportsCompensations,
  };
}

function violated(
  { key }: ElementInstance,
  violation: Violation,
  type: Rejection['type'] = 'INVALID_STATE',
): Rejection {
  return new Rejection(type, `Expected to migrate process instance '${keyToText(key)}' but ${violation}`);
}

function planInstance(migration: Migration, root: ElementInstance): MigrationPlan | Rejection {
  const elements = deferredStep(migration) ?? planElements(migration, root);
  return isViolation(elements) ? violated(root, elements) : { migration, elements };
}

function planElements(migration: Migration, root: ElementInstance): readonly ElementPlan[] | Violation {
  const elements: ElementPlan[] = [];
  const waiting: { instance: ElementInstance; scope?: ElementPlan }[] = [{ instance: root }];
  for (const { instance, scope } of waiting) {
    const mapped = mapInstance(migration, instance, scope);
    if (isViolation(mapped)) return mapped;
    const plan = hasCommandInFlight(migration, mapped) ? CONCURRENT_COMMAND : planElement(migration, mapped);
    if (isViolation(plan)) return plan;
    // This check is not in `planElement`, which runs again for each part of a large migration. A job policy that is added between
    // two parts must not stop the migration halfway.
    const bypassedLimit = bypassedJobLimit(plan);
    if (bypassedLimit !== undefined) return bypassedLimit;
    elements.push(plan);
    for (const child of migration.processing.state.childrenOf(instance.key))
      waiting.push({ instance: child, scope: plan });
  }
  return elements;
}
