/**
 * PROCESS_INSTANCE_MIGRATION CHECK: a dry run. The instance is migrated and the batch is rolled back, so the client gets the
 * very answer that MIGRATE would get, and no state changes (ADR 135).
 *
 * The key of the command names the instance and its value does not: that command would be dropped if the instance is banned.
 */
import { guarded } from '../../permissions/guarded.js';
import { migrateOrReject, rejectIfTooLarge } from './migrate.js';
import { findMigrationSubject, type MigrationSubject, toMigrate } from './migration-plan.js';

/** The migration has succeeded; the whole command is taken back. */
class DryRunSucceeded extends Error {
  override readonly name = 'DryRunSucceeded';
}

export const checkMigration = guarded<'PROCESS_INSTANCE_MIGRATION', MigrationSubject>({
  find: (processing, { key, value }) =>
    findMigrationSubject(processing, { ...value, processInstanceKey: key }),
  needs: toMigrate,
  process(processing, subject, { value }) {
    const migration = { ...value, processInstanceKey: subject.instance.key };
    if (migrateOrReject(processing, subject, migration)) throw new DryRunSucceeded();
  },

  onError(processing, { key, value }, error) {
    if (!(error instanceof DryRunSucceeded)) return rejectIfTooLarge(processing, key, error);
    processing.event('PROCESS_INSTANCE_MIGRATION', 'CHECKED', key, value);
    processing.respond('PROCESS_INSTANCE_MIGRATION', 'CHECKED', key, value);
    return true;
  },
});
