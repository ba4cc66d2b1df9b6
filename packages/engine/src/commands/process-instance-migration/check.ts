/**
 * PROCESS_INSTANCE_MIGRATION CHECK: a dry run. The instance is migrated and the batch is rolled back, so the client gets exactly
 * the outcome of MIGRATE, and no state changes (ADR 135). The record's key identifies the process instance; the
 * `processInstanceKey` in its value is ignored.
 */
import type { MigrationReport, RecordOf } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { guarded } from '../../permissions/guarded.js';
import { checkLargeMigration, migrateOrReject } from './migrate.js';
import { findMigrationSubject, type MigrationSubject, toMigrate } from './migration-plan.js';

/** Thrown after a successful dry run, to roll back the whole command. */
class DryRunSucceeded extends Error {
  override readonly name = 'DryRunSucceeded';

  constructor(readonly report: MigrationReport) {
    super();
  }
}

export const checkMigration = guarded<'PROCESS_INSTANCE_MIGRATION', MigrationSubject>({
  find: (processing, { key, value }) =>
    findMigrationSubject(processing, { ...value, processInstanceKey: key }),
  needs: toMigrate,
  process(processing, subject, { value }) {
    const migration = { ...value, processInstanceKey: subject.instance.key };
    const migrated = migrateOrReject(processing, subject, migration);
    if (migrated !== undefined) throw new DryRunSucceeded(migrated);
  },

  onError(processing, command, error) {
    if (error instanceof DryRunSucceeded) writeChecked(processing, command, error.report);
    return error instanceof DryRunSucceeded;
  },

  onTooLarge(processing, command) {
    const migrated = checkLargeMigration(processing, { ...command.value, processInstanceKey: command.key });
    if (migrated !== undefined) writeChecked(processing, command, migrated);
    return true;
  },
});

function writeChecked(
  processing: Processing,
  { key, value }: RecordOf<'PROCESS_INSTANCE_MIGRATION'>,
  report: MigrationReport,
): void {
  const checked = { ...value, ...report, processInstanceKey: value.processInstanceKey };
  processing.event('PROCESS_INSTANCE_MIGRATION', 'CHECKED', key, checked);
  processing.respond('PROCESS_INSTANCE_MIGRATION', 'CHECKED', key, checked);
}
