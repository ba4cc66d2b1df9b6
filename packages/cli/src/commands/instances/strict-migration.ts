/**
 * `grevy migrate --strict`. Invariant: an instance is migrated only in a state in which a dry run has found no open conflict. The
 * engine enforces this by comparing the instance with a fingerprint that the dry run has returned.
 */
import type { MigrationResult, ProcessInstance } from '@grevy/api';
import { MAX_STRICT_RECHECKS } from '../../limits.js';
import { type RestClient, RestFailure } from '../../rest/rest-client.js';
import type { AcceptedConflicts } from './accepted-conflicts.js';
import type { DryRun } from './migration-report.js';
import { dryRunWithRemedies, migrateInstance, type Plan } from './migration-requests.js';

interface StrictMigration {
  readonly plan: Plan;
  readonly rest: RestClient;
  readonly contract: string | undefined;
  readonly accepted: AcceptedConflicts;
}

/** The server leaves an instance out of a dry run for either reason, and does not say which. */
export const WHY_UNCHECKED =
  'The instance has ended since it was selected, or you lack the permission UPDATE_PROCESS_INSTANCE for it.';

/** Returns the reason why the strict migration must not begin, or undefined if it may begin. */
export function refusalOf(dryRun: DryRun, accepted: AcceptedConflicts): string | undefined {
  const ids = [...new Set(accepted.openIn(dryRun).map(({ id }) => id))];
  const refusal = 'Nothing was migrated, because --strict accepts no rejection and no conflict.';
  if (ids.length > 0)
    return `${refusal}\nTo migrate in spite of the conflicts, add --accept ${ids.join(',')}`;
  return dryRun.rejections.length > 0 ? refusal : undefined;
}

/**
 * Migrates one instance with the fingerprint of its dry run, and checks it again if it has changed since.
 * @param first the successful dry run of all instances
 * @throws RestFailure if the instance stays on its version
 */
export async function migrateAsChecked(
  key: string,
  first: DryRun,
  migration: StrictMigration,
): Promise<MigrationResult | undefined> {
  const { plan, rest } = migration;
  let dryRun = first;
  for (let rechecks = 0; ; rechecks++) {
    const fingerprint = dryRun.fingerprints.get(key);
    try {
      if (fingerprint !== undefined) return await migrateInstance(key, { ...plan, fingerprint }, rest);
    } catch (error) {
      if (!(error instanceof RestFailure) || error.errorReason?.kind !== 'MOVED_SINCE_DRY_RUN') throw error;
    }
    if (rechecks === MAX_STRICT_RECHECKS)
      throw staysBehind('The instance moves on faster than it can be checked. Suspend it, or try again.');
    dryRun = await checkAgain(key, migration);
  }
}

/**
 * Repeats the dry run for one instance.
 * @throws RestFailure if the instance fails the check
 */
async function checkAgain(key: string, { plan, rest, contract, accepted }: StrictMigration): Promise<DryRun> {
  const row = await rest.send<ProcessInstance>('GET', `/process-instances/${key}`);
  const dryRun = await dryRunWithRemedies([row], plan, rest, { contract, showsProgress: false });
  if (dryRun.checked === 0) throw staysBehind(WHY_UNCHECKED);
  const reasons = [
    ...dryRun.rejections.map(({ reason }) => reason),
    ...accepted.openIn(dryRun).map(({ id, message }) => `${message} [${id}]`),
  ];
  if (reasons.length === 0) return dryRun;
  throw staysBehind(['The instance has moved on since the dry run.', ...reasons].join(' '));
}

function staysBehind(message: string): RestFailure {
  return new RestFailure(message, 409, 'INVALID_STATE');
}
