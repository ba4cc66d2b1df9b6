/** `grevy backup verify`: proves that a backup restores. It reads the store itself, and needs no server. */
import { verifyBackup as verify } from '@grevy/server';
import { type OutputOptions, printResult } from '../../terminal/output.js';
import { ProgressLine } from '../../terminal/progress-line.js';
import { backupIdOf } from './backup.js';
import { formatMissingPeriods } from '../history/format-missing-history.js';
import { restoreSettings } from './restore.js';
import { failCommand, type StoppedServerOptions } from '../server/stopped-server.js';

export interface VerifyBackupOptions extends StoppedServerOptions, OutputOptions {}

/** @throws CommandFailure when a part of the backup is damaged or missing */
export async function verifyBackup(id: string | undefined, options: VerifyBackupOptions): Promise<void> {
  const backupId = id === undefined ? undefined : backupIdOf(id);
  const { backups, partitionCount = 1 } = restoreSettings(options);
  const verifying = verify({ backupId, backups, partitionCount }).catch(failCommand);
  const backup = await new ProgressLine(options.json !== true).during('Verifying the backup', verifying);
  const lines = [
    `Backup ${backup.backupId} can be restored: ${backup.partitionCount} partition(s), ${backup.documentCount} document(s).`,
  ];
  if (!backup.hasHistory) lines.push('It has no history.');
  if (backup.missingHistory.length > 0)
    lines.push('Its history is incomplete:', formatMissingPeriods(backup.missingHistory));
  if (!backup.hasChecksums)
    lines.push(
      'An older release took it without checksums, so a changed value in its log or history cannot be noticed.',
    );
  printResult(options, lines.join('\n'), backup);
}
