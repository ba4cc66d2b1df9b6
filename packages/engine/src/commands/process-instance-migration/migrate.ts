/**
 * PROCESS_INSTANCE_MIGRATION MIGRATE: a client moves a running process instance to another process definition
 * (spec 11 §11.21, spec 30 §8). Everything is checked before the first record is written.
 */
import { keyToText, type ValueOf } from '@grevy/protocol';
import { conflictRejectionOf } from '@grevy/protocol/migration-conflicts';
import { resolveElementIncident } from '../../behaviours/incidents/incidents.js';
import { fireInclusiveJoins } from '../../behaviours/tokens/inclusive-join.js';
import { startByBufferedMessageWithId } from '../../behaviours/messages/message-start-events.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { COMPACT_RECORD_BYTES } from '../../limits.js';
import { guarded } from '../../permissions/guarded.js';
import type { ElementInstance } from '../../state/element-instance.js';
import { countTokens } from '../../state/taken-sequence-flows.js';
import { canRepairInParts, startRepair } from '../process-instance-repair/repair.js';
import { applyRemedies, migrateElement } from './element-records.js';
import {
  findMigrationSubject,
  type MigrationPlan,
  type MigrationSubject,
  planMigration,
  toMigrate,
} from './migration-plan.js';
import { withImmediateEvents, withReport } from './migration-report.js';
import { migrateModelVariables } from './model-variables.js';

type MigrationValue = ValueOf<'PROCESS_INSTANCE_MIGRATION'>;

export const migrateProcessInstance = guarded<'PROCESS_INSTANCE_MIGRATION', MigrationSubject>({
  find: (processing, { value }) => findMigrationSubject(processing, value),
  needs: toMigrate,
  process(processing, subject, { value }) {
    const { instance } = subject;
    if (continuesFailedMigration(processing, subject)) {
      resolveElementIncident(processing, instance.key);
      migrateInParts(processing, instance, value);
    } else {
      migrateOrReject(processing, subject, value);
    }
  },

  onTooLarge(processing, { value }) {
    const migrated = checkLargeMigration(processing, value);
    if (migrated !== undefined)
      migrateInParts(processing, processing.state.instanceOf(value.processInstanceKey), migrated);
    return true;
  },
});

/** Plans a migration and its report. The conflicts in that report reject it if the command asks for that (spec 30 §8.11). */
function planWithReport(
  processing: Processing,
  subject: MigrationSubject,
  value: MigrationValue,
): (MigrationPlan & { readonly report: MigrationValue }) | Rejection {
  const plan = planMigration(processing, subject, value);
  if (plan instanceof Rejection) return plan;
  const report = withReport(value, plan);
  const reason = conflictRejectionOf(
    'migrate',
    keyToText(subject.instance.key),
    report.tokenConflicts,
    value.acceptedConflictIds,
  );
  return value.rejectsConflicts && reason !== undefined
    ? new Rejection('INVALID_STATE', reason)
    : { ...plan, report };
}

/** Migrates the instance and returns the value for MIGRATED, or rejects the command and returns undefined. */
export function migrateOrReject(
  processing: Processing,
  subject: MigrationSubject,
  value: ValueOf<'PROCESS_INSTANCE_MIGRATION'>,
): ValueOf<'PROCESS_INSTANCE_MIGRATION'> | undefined {
  const plan = planWithReport(processing, subject, value);
  if (plan instanceof Rejection) {
    processing.rejectWith(plan);
    return undefined;
  }
  for (const element of plan.elements) migrateElement(plan.migration, element);
  // Variables are written only after all elements have been migrated, because a variable may trigger a conditional event of any
  // element.
  for (const element of plan.elements) migrateModelVariables(element.context, element);
  for (const element of plan.elements) applyRemedies(element);
  // In the target process, an inclusive join may have no token left to wait for, so it must fire now.
  for (const { instance, tokens } of plan.elements)
    if (tokens.length > 0) fireInclusiveJoins(processing, instance.key);
  // The migration has freed the instance's business id in the source process, so a buffered message with that id may start an
  // instance.
  startByBufferedMessageWithId(processing, subject.instance.value);
  const { key } = subject.instance;
  const migrated = withImmediateEvents(plan.report, plan);
  processing.event('PROCESS_INSTANCE_MIGRATION', 'MIGRATED', key, migrated);
  processing.respond('PROCESS_INSTANCE_MIGRATION', 'MIGRATED', key, migrated);
  return migrated;
}

/** Returns the value of MIGRATED if the migration can be applied in parts, and rejects the command if not. */
export function checkLargeMigration(
  processing: Processing,
  value: MigrationValue,
): MigrationValue | undefined {
  const subject = findMigrationSubject(processing, value);
  const plan = subject instanceof Rejection ? subject : planWithReport(processing, subject, value);
  if (!(plan instanceof Rejection) && canBeSplit(processing, plan))
    return withImmediateEvents(plan.report, plan);
  const reason =
    `Unable to migrate process instance with key '${keyToText(value.processInstanceKey)}' ` +
    `as the size exceeds the maximum batch size.`;
  processing.rejectWith(plan instanceof Rejection ? plan : new Rejection('INVALID_ARGUMENT', reason));
  return undefined;
}

/**
 * Whether the migration can be spread over several record batches. That requires the waiting tokens and compensation
 * subscriptions of each scope to fit into one batch.
 */
function canBeSplit(processing: Processing, { migration, elements }: MigrationPlan): boolean {
  return (
    canRepairInParts(processing.state.instanceOf(migration.processInstanceKey)) &&
    elements.every(({ tokens, compensations }) =>
      processing.batch.hasCapacityFor(
        (2 * countTokens(tokens) + compensations.length) * COMPACT_RECORD_BYTES,
      ),
    )
  );
}

/**
 * Starts a migration that is too large for one record batch and continues in later batches. MIGRATED is written at once, because
 * the audit log looks for a command's outcome only in the command's own batch.
 */
function migrateInParts(processing: Processing, instance: ElementInstance, value: MigrationValue): void {
  const { key } = instance;
  const valueType = 'PROCESS_INSTANCE_MIGRATION';
  processing.event(valueType, 'MIGRATED', key, value);
  startRepair(
    processing,
    instance,
    { type: valueType, value },
    { valueType, intent: 'MIGRATED', key, value },
  );
}

function continuesFailedMigration(
  processing: Processing,
  { instance, targetDefinition }: MigrationSubject,
): boolean {
  return (
    processing.state.suspensions.repairs.get(instance.key)?.hasFailed === true &&
    instance.value.processDefinitionKey === targetDefinition.processDefinitionKey &&
    canRepairInParts(instance)
  );
}
