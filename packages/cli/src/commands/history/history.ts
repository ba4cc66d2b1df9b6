/** `grevy history status|accept-loss`: shows or accepts the gaps in a running server's history, through its management port. */
import type { MissingHistory } from '@grevy/api';
import { managementRequest, type ManagementOptions } from '../../management/management-client.js';
import { printResult, type OutputOptions } from '../../terminal/output.js';
import { formatMissingPeriods } from './format-missing-history.js';

interface HistoryOptions extends ManagementOptions, OutputOptions {}

interface Report {
  readonly missingHistory: readonly MissingHistory[];
}

const HISTORY = '/actuator/history';
const NOTHING_MISSING = 'No history is missing, or its loss has been accepted.';

export async function showMissingHistory(options: HistoryOptions): Promise<void> {
  const { missingHistory } = await managementRequest<Report>(options, 'GET', HISTORY);
  const text =
    `The history is incomplete:\n${formatMissingPeriods(missingHistory)}\n` +
    'Restore it with "grevy history restore", or accept the loss with "grevy history accept-loss".';
  printResult(options, missingHistory.length === 0 ? NOTHING_MISSING : text, { missingHistory });
}

export async function acceptHistoryLoss(options: HistoryOptions): Promise<void> {
  const { missingHistory } = await managementRequest<Report>(options, 'POST', `${HISTORY}/accept-loss`);
  const text =
    `The loss of this history is accepted:\n${formatMissingPeriods(missingHistory)}\n` +
    'After the next backup, retention may delete the older backups that have it.';
  printResult(options, missingHistory.length === 0 ? NOTHING_MISSING : text, { accepted: missingHistory });
}
