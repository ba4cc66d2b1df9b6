/** `grevy restore`: restores a backup into a data directory. */
import { restoreBackup, type RestoreOptions } from '@grevy/server';
import { confirmOnTerminal } from '../../terminal/confirm.js';
import { UsageFailure } from '../../terminal/failure.js';
import { ProgressBar } from '../../terminal/progress-bar.js';
import { deferStopSignals } from '../../terminal/stop-signals.js';
import { failCommand, settingsOfServer, type StoppedServerOptions } from '../server/stopped-server.js';

interface RestoreCommandOptions extends StoppedServerOptions {
  readonly backupId: string;
  readonly copy?: boolean;
  readonly yes?: boolean;
}

const REPLACEMENT_QUESTION =
  'The restored server will act as production: it runs connectors, notifies people, exports, and deletes backups and shared documents.\n' +
  'For a drill or a test, use --copy. Is the original stopped for good';

/**
 * Runs `grevy restore`.
 * @throws CommandFailure if the backup is incomplete, or the data directory is not empty
 */
export async function restore({
  backupId,
  copy: isCopy = false,
  yes = false,
  ...server
}: RestoreCommandOptions): Promise<void> {
  const id = backupIdOf(backupId);
  const { dataDirectory, backups, partitionCount = 1, cluster, gateway, broker } = restoreSettings(server);
  if (!isCopy) await confirmOnTerminal(REPLACEMENT_QUESTION, { yes });
  const bar = new ProgressBar(`Restoring backup ${id}`, true, process.stdout);
  const report = (text: string): void => bar.interrupted(() => console.log(text));
  const clusterId = gateway?.settings?.clusterId;
  const options = {
    backupId: id,
    backups,
    dataDirectory,
    partitionCount,
    clusterId,
    cluster,
    isCopy,
    lowestKeyCounter: broker?.partitions?.engine?.lowestKeyCounter,
    report,
    onProgress: bar.update,
    whileConnected: deferStopSignals,
  };
  const isNew = await bar.during(restoreBackup(options)).catch(failCommand);
  report(
    isNew
      ? `Backup ${backupId} is restored in ${dataDirectory}${isCopy ? ' as a copy' : ''}.`
      : `Backup ${backupId} was already restored in ${dataDirectory}, so nothing was changed. To go back to it once more, restore into an empty data directory.`,
  );
}

/**
 * Parses a backup ID.
 * @throws UsageFailure if the option is not a number
 */
export function backupIdOf(option: string): number {
  if (/^[1-9]\d{0,15}$/.test(option)) return Number(option);
  throw new UsageFailure(`--backup-id is a number, not '${option}'`);
}

/**
 * Loads the server's settings, and checks that they allow a restore.
 * @throws UsageFailure when the settings have no backup store or no data directory
 */
export function restoreSettings(
  server: StoppedServerOptions,
): ReturnType<typeof settingsOfServer> & Pick<RestoreOptions, 'dataDirectory' | 'backups'> {
  const { dataDirectory, backups, ...settings } = settingsOfServer(server);
  if (backups === undefined) {
    throw new UsageFailure(
      'No backup store is configured: set zeebe.broker.data.backup.store and its directory.',
    );
  }
  if (dataDirectory === undefined)
    throw new UsageFailure('A backup cannot be restored into an ephemeral server.');
  return { ...settings, dataDirectory, backups };
}
