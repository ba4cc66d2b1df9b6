/** Lists the backups of a store without a server, as is needed after a disaster. It changes nothing in the store. */
import type { BackupInfo } from '@grevy/management';
import { backupInfos, readManifests } from './manifest.js';
import { openBackupStore } from './open-backup-store.js';
import type { RestoreOptions } from './restore-options.js';

/** Returns the backups, the newest first. */
export async function readBackups({
  backups,
  partitionCount,
}: Pick<RestoreOptions, 'backups' | 'partitionCount'>): Promise<readonly BackupInfo[]> {
  return backupInfos(await readManifests(openBackupStore(backups), partitionCount));
}
