/** The backups as the API `/v2` lists them. */
import { BackupRefusal, type BackupInfo, type Backups } from '@grevy/management';
import type { ServerState } from '@grevy/rest';

/** The HTTP status with which a broker tells a standalone gateway that it has no backup store. */
const NO_STORE = 400;

export async function listBackups(backups: Backups | undefined): ReturnType<ServerState['backups']> {
  try {
    return (await backups?.all())?.map(summaryOf);
  } catch (error) {
    if (error instanceof BackupRefusal && error.status === NO_STORE) return undefined;
    throw error;
  }
}

function summaryOf({ backupId, state, failureReason, missingHistory, details }: BackupInfo) {
  const [startDate] = details.flatMap(({ createdAt }) => createdAt ?? []).sort();
  return {
    backupId,
    state,
    startDate: startDate ?? null,
    failureReason: failureReason ?? null,
    missingHistory,
  };
}
