/**
 * PROCESS_INSTANCE_MIGRATION CHECK: a dry run. The instance is migrated and the batch is rolled back, so the client gets the
 * very answer that MIGRATE would get, and no state changes (ADR 135).
 *
 * The key of the command names the instance and its value does not: that command would be dropped if the instance is banned.
 */
import type { ChangedEventValue } from '@grevy/protocol';
import { guarded } from '../../permissions/guarded.js';
import { migrateOrReject, rejectIfTooLarge } from './migrate.js';
import { findMigrationSubject, type MigrationSubject, toMigrate } from './migration-plan.js';

/** The migration has succeeded; the whole command is taken back. */
class DryRunSucceeded extends Error {
  override readonly name = 'DryRunSucceeded';

  constructor(readonly changedEvents: readonly ChangedEventValue[]) {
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
    if (migrated !== undefined) throw new DryRunSucceeded(migrated.changedEvents);
  },

  onError(processing, { key, value }, error) {
    if (!(error instanceof DryRunSucceeded)) return rejectIfTooLarge(processing, key, error);
    const checked = { ...value, changedEvents: error.changedEvents };
    processing.event('PROCESS_INSTANCE_MIGRATION', 'CHECKED', key, checked);
    processing.respond('PROCESS_INSTANCE_MIGRATION', 'CHECKED', key, checked);
    return true;
  },
});
