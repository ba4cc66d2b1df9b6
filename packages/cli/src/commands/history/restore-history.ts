/** `grevy history restore`: fills the gaps in the history of a stopped broker from a backup. */
import { restoreHistory as restore, type RestoredHistory } from '@grevy/server';
import { sharesLogs } from '@grevy/server/configuration';
import { UsageFailure } from '../../terminal/failure.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { ProgressBar } from '../../terminal/progress-bar.js';
import { formatMissingPeriods } from './format-missing-history.js';
import { backupIdOf, restoreSettings } from '../backups/restore.js';
import { failCommand, type StoppedServerOptions } from '../server/stopped-server.js';

interface RestoreHistoryOptions extends StoppedServerOptions, OutputOptions {
  readonly backupId?: string;
}

/**
 * Runs `grevy history restore`.
 * @throws CommandFailure when the backup does not fit, or the broker still runs
 */
export async function restoreHistory(options: RestoreHistoryOptions): Promise<void> {
  const backupId = options.backupId === undefined ? undefined : backupIdOf(options.backupId);
  const { dataDirectory, backups, readModel, partitionCount = 1, cluster } = restoreSettings(options);
  if (readModel === undefined) {
    throw new UsageFailure('These settings keep no history: set grevy.readModel.enabled to true.');
  }
  const isReplica = sharesLogs(cluster);
  const bar = new ProgressBar('Restoring the history', options.json !== true);
  const report = (text: string): void => bar.interrupted(() => console.error(text));
  const settings = { backupId, backups, readModel, dataDirectory, partitionCount, isReplica, report };
  const restored = await bar.during(restore({ ...settings, onProgress: bar.update })).catch(failCommand);
  printResult(options, formatResult(restored, isReplica), restored);
}

function formatResult(restored: RestoredHistory, isReplica: boolean): string {
  const { backupId, partitionIds, addedInstances, unknownOutcomes, missingHistory } = restored;
  if (partitionIds.length === 0) return 'The history of this broker has no gap. Nothing was changed.';
  const lines = [`Process instances restored from backup ${backupId}: ${addedInstances}.`];
  if (unknownOutcomes > 0) {
    lines.push(
      `${unknownOutcomes} of them ended after the backup, and are shown as terminated with an unknown outcome.`,
    );
  }
  if (missingHistory.length === 0) lines.push('No history is missing any more.');
  else {
    lines.push(
      `The history is still incomplete:\n${formatMissingPeriods(missingHistory)}`,
      'Run this command with another backup, or start the server and run "grevy history accept-loss".',
    );
  }
  if (isReplica)
    lines.push('Start this broker. The other replicas of its partitions fetch the history from it.');
  return lines.join('\n');
}
