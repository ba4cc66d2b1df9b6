/** Migrates a process instance that is too large for one batch, in several parts and in depth-first order (ADR 271). */
import { type Key, NO_KEY, type ProcessInstanceRepairValue as Repair, type ValueOf } from '@grevy/protocol';
import { fireInclusiveJoins } from '../../behaviours/tokens/inclusive-join.js';
import { startByBufferedMessageWithId } from '../../behaviours/messages/message-start-events.js';
import type { Processing } from '../../kernel/processing.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { isPartFull } from '../process-instance-repair/repair.js';
import { planElement } from './element-plan.js';
import { applyRemedies, migrateElement, migrateVariable } from './element-records.js';
import { mapInstance } from './element-rules.js';
import { migrationOf } from './migration-plan.js';
import { isViolation, type Migration } from './migration.js';
import { migrateModelVariables } from './model-variables.js';

/**
 * Migrates as much of a large instance as fits into one batch. Returns `repair`, the state of the migration, with its updated
 * progress, or undefined when the migration is complete.
 */
export function migratePart(
  processing: Processing,
  repair: Repair,
  request: ValueOf<'PROCESS_INSTANCE_MIGRATION'>,
): Repair | undefined {
  const { state } = processing;
  const migration = migrationOf(processing, repair.sourceDefinitionKey, request);
  const migratedPath = [...repair.migratedPath];
  let { migratedVariables } = repair;
  for (let count = 0; ; count += 1) {
    const isFull = () => processing.batch.records.length > 0 && isPartFull(processing, repair, count);
    const scopeKey = migratedPath.at(-1) ?? NO_KEY;
    // A large migration takes several batches, and each batch skips as many variables as were already migrated. That count stays
    // valid if variables are created between batches, because sorting by key puts new ones last.
    const variables = state.localVariables(scopeKey).toSorted((a, b) => a.key - b.key);
    for (const variable of variables.slice(migratedVariables)) {
      if (isFull()) break;
      migrateVariable(migration, scopeKey, variable);
      migratedVariables += 1;
    }
    if (isFull()) return { ...repair, migratedPath, migratedVariables };
    const next = nextInstance(migration, migratedPath);
    if (next === undefined) return undefined;
    // An element may already belong to the target process, and is then skipped. That happens if an error from a called instance
    // has activated it between two batches of the migration.
    if (next.value.processDefinitionKey === repair.sourceDefinitionKey) migrateInstance(migration, next);
    migratedPath.push(next.key);
    migratedVariables = 0;
  }
}

/** Returns the next element instance in depth-first order, and shortens `path` to the flow scopes of that instance. */
function nextInstance(
  { processing, processInstanceKey }: Migration,
  path: Key[],
): ElementInstance | undefined {
  const { state } = processing;
  if (path.length === 0) return state.instanceOf(processInstanceKey);
  let finishedKey: Key | undefined;
  for (let scopeKey = path.at(-1); scopeKey !== undefined; scopeKey = path.at(-1)) {
    for (const child of state.childrenOf(scopeKey, finishedKey)) if (child.key !== finishedKey) return child;
    // The scope is fully migrated. Its inclusive joins are checked again, because in the target process they may have no token
    // left to wait for.
    fireInclusiveJoins(processing, scopeKey);
    finishedKey = path.pop();
  }
  return undefined;
}

function migrateInstance(migration: Migration, instance: ElementInstance): void {
  const { processing } = migration;
  const scope = processing.state.elementInstances.get(instance.value.flowScopeKey);
  const mapped = mapInstance(
    migration,
    instance,
    scope && { target: processing.state.modelElement(scope.value) },
  );
  const plan = isViolation(mapped) ? mapped : planElement(migration, mapped);
  if (isViolation(plan)) throw new Error(plan);
  migrateElement(migration, plan, 'variables');
  migrateModelVariables(plan.context, plan);
  applyRemedies(plan);
  if (scope === undefined) startByBufferedMessageWithId(processing, instance.value);
}
