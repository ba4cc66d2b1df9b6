/**
 * PROCESS_INSTANCE_MIGRATION MIGRATE: a client moves a running process instance to another process definition
 * (spec 11 §11.21, spec 30 §8). Everything is checked before the first record is written.
 */
import { keyToText, type ChangedEventValue, type Key, type ValueOf } from '@grevy/protocol';
import { fireInclusiveJoins } from '../../behaviours/inclusive-join.js';
import { startByBufferedMessageWithId } from '../../behaviours/message-start-events.js';
import { BatchSizeExceededError } from '../../kernel/errors.js';
import type { Processing } from '../../kernel/processing.js';
import { Rejection } from '../../kernel/rejection.js';
import { guarded } from '../../permissions/guarded.js';
import { migrateElement } from './element-records.js';
import {
  findMigrationSubject,
  type MigrationPlan,
  type MigrationSubject,
  planMigration,
  toMigrate,
} from './migration-plan.js';
import { migrateModelVariables } from './model-variables.js';

export const migrateProcessInstance = guarded<'PROCESS_INSTANCE_MIGRATION', MigrationSubject>({
  find: (processing, { value }) => findMigrationSubject(processing, value),
  needs: toMigrate,
  process(processing, subject, { value }) {
    migrateOrReject(processing, subject, value);
  },

  onError: (processing, { value }, error) => rejectIfTooLarge(processing, value.processInstanceKey, error),
});

/** Returns the value of MIGRATED; undefined if the command was rejected. */
export function migrateOrReject(
  processing: Processing,
  subject: MigrationSubject,
  value: ValueOf<'PROCESS_INSTANCE_MIGRATION'>,
): ValueOf<'PROCESS_INSTANCE_MIGRATION'> | undefined {
  const plan = planMigration(processing, subject, value);
  if (plan instanceof Rejection) {
    processing.rejectWith(plan);
    return undefined;
  }
  for (const element of plan.elements) migrateElement(plan.migration, element);
  // A variable may trigger a conditional event of any element, so all must have been migrated.
  for (const element of plan.elements) migrateModelVariables(element.context, element);
  // In the target process, a join may have nothing left to wait for.
  for (const { instance, tokens } of plan.elements)
    if (tokens.length > 0) fireInclusiveJoins(processing, instance.key);
  // For the process that the instance has left, its business id is free.
  startByBufferedMessageWithId(processing, subject.instance.value);
  const { key } = subject.instance;
  const migrated = { ...value, changedEvents: value.reportsChangedEvents ? changedEventsOf(plan) : [] };
  processing.event('PROCESS_INSTANCE_MIGRATION', 'MIGRATED', key, migrated);
  processing.respond('PROCESS_INSTANCE_MIGRATION', 'MIGRATED', key, migrated);
  return migrated;
}

/** Each change once, however many instances of its element are active. */
function changedEventsOf({ elements }: MigrationPlan): readonly ChangedEventValue[] {
  const changes = elements.flatMap(({ subscriptions }) => subscriptions.changedEvents);
  return [...new Map(changes.map((change) => [JSON.stringify(change), change])).values()];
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
