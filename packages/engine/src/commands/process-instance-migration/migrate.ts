/**
 * PROCESS_INSTANCE_MIGRATION MIGRATE: a client moves a running process instance to another process definition
 * (spec 11 §11.21, spec 30 §8). Everything is checked before the first record is written.
 */
import { keyToText, type Key, type ValueOf } from '@grevy/protocol';
import { fireInclusiveJoins } from '../../behaviours/inclusive-join.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { guarded } from '../../permissions/guarded.js';
import { migrateElement } from './element-migration.js';
import { findMigrationSubject, type MigrationSubject, planMigration, toMigrate } from './migration-plan.js';

export const migrateProcessInstance = guarded<'PROCESS_INSTANCE_MIGRATION', MigrationSubject>({
  find: (processing, { value }) => findMigrationSubject(processing, value),
  needs: toMigrate,
  process(processing, subject, { value }) {
    migrateOrReject(processing, subject, value);
  },

  onError: (processing, { value }, error) => rejectIfTooLarge(processing, value.processInstanceKey, error),
});

/** Returns whether the instance was migrated. */
export function migrateOrReject(
  processing: Processing,
  subject: MigrationSubject,
  value: ValueOf<'PROCESS_INSTANCE_MIGRATION'>,
): boolean {
  const plan = planMigration(processing, subject, value);
  if (plan instanceof Rejection) {
    processing.rejectWith(plan);
    return false;
  }
  for (const element of plan.elements) migrateElement(plan.migration, element);
  // In the target process, a join may have nothing left to wait for.
  for (const { instance, tokens } of plan.elements)
    if (tokens.length > 0) fireInclusiveJoins(processing, instance.key);
  const { key } = subject.instance;
  processing.event('PROCESS_INSTANCE_MIGRATION', 'MIGRATED', key, value);
  processing.respond('PROCESS_INSTANCE_MIGRATION', 'MIGRATED', key, value);
  return true;
}

export function rejectIfTooLarge(processing: Processing, processInstanceKey: Key, error: unknown): boolean {
  if (!(error instanceof BatchSizeExceededError)) return false;
  processing.rejectAndRespond(
    'INVALID_ARGUMENT',
    `Unable to migrate process instance with key '${keyToText(processInstanceKey)}' ` +
      `as the size exceeds the maximum batch size.`,
  );
  return true;
}
