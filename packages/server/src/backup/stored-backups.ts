/** The backups in a store, as the schedule, the retention and the metrics need them. */
import type { BackupState } from '@grevy/management';
import { groupBy } from '@grevy/protocol/group-by';
import { backupInfos, type Manifest } from './manifest.js';

export interface StoredBackup {
  readonly backupId: number;
  readonly state: BackupState;
  /** Epoch milliseconds; 0 if no manifest says it. */
  readonly startedMs: number;
  readonly isScheduled: boolean;
  /** A broker is working on it. One that is down leaves its manifests in progress until it starts again. */
  readonly isRunning: boolean;
  readonly manifests: readonly Manifest[];
}

/** The newest first. */
export function storedBackups(
  all: readonly Manifest[],
  isBrokerUp: (brokerId: number) => boolean,
): readonly StoredBackup[] {
  const byId = groupBy(all, ({ backupId }) => backupId);
  return [...byId.values()]
    .flatMap((manifests) =>
      backupInfos(manifests).map(({ backupId, state }) => ({
        backupId,
        state,
        startedMs: Math.max(...manifests.map(({ createdAt = '' }) => Date.parse(createdAt) || 0)),
        isScheduled: manifests.some(({ isScheduled }) => isScheduled === true),
        isRunning: manifests.some((each) => each.state === 'IN_PROGRESS' && isBrokerUp(each.brokerId)),
        manifests,
      })),
    )
    .sort((one, other) => other.backupId - one.backupId);
}

/** Whether it is completed and has a read model. */
export function hasHistory({ state, manifests }: StoredBackup): boolean {
  return state === 'COMPLETED' && manifests.some(({ readModel }) => readModel !== undefined);
}

/** Whether it has history, and no manifest says that any is missing. */
export function hasCompleteHistory(backup: StoredBackup): boolean {
  return (
    hasHistory(backup) && backup.manifests.every(({ missingHistory = [] }) => missingHistory.length === 0)
  );
}
