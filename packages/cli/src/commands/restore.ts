/** `grevy restore`: a backup becomes a data directory. */
import { restoreBackup } from '@grevy/server';
import { UsageFailure } from '../terminal/failure.js';
import { failCommand, settingsOfServer, type StoppedServerOptions } from './stopped-server.js';

export interface RestoreCommandOptions extends StoppedServerOptions {
  readonly backupId: string;
}

/** @throws CommandFailure when the backup is not whole, or the data directory is not empty */
export async function restore({ backupId, ...server }: RestoreCommandOptions): Promise<void> {
  if (!/^[1-9]\d{0,15}$/.test(backupId)) throw new UsageFailure(`--backup-id is a number, not '${backupId}'`);
  const { dataDirectory, backups, partitionCount = 1, cluster, gateway } = settingsOfServer(server);
  if (backups === undefined) {
    throw new UsageFailure(
      'No backup store is configured: set zeebe.broker.data.backup.store and its directory.',
    );
  }
  if (dataDirectory === undefined)
    throw new UsageFailure('A backup cannot be restored into an ephemeral server.');
  const report = (text: string): void => console.log(text);
  const clusterId = gateway?.settings?.clusterId;
  const options = {
    backupId: Number(backupId),
    backups,
    dataDirectory,
    partitionCount,
    clusterId,
    cluster,
    report,
  };
  await restoreBackup(options).catch(failCommand);
  report(`Backup ${backupId} is restored in ${dataDirectory}.`);
}
