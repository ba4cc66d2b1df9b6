/** The group `grevy history`. Its commands are loaded when they run. */
import type { Command } from 'commander';
import type { HistoryOptions } from './history.js';
import type { RestoreHistoryOptions } from './restore-history.js';

/** @returns the command `restore`, which still needs the options that name a server's data and settings */
export function addHistoryCommands(program: Command): Command {
  const history = program
    .command('history')
    .summary('Restore lost history')
    .description(
      'Show which periods the history lacks after a read model was lost or damaged, restore them from a backup, or accept the loss.',
    );
  const status = history
    .command('status')
    .description(
      'List the periods that the history of a running server lacks. It needs MANAGEMENT_ENDPOINT_HISTORY_ENABLED=true.',
    )
    .action(async (options: HistoryOptions) => {
      const { showMissingHistory } = await import('./history.js');
      await showMissingHistory(options);
    });
  const restore = history
    .command('restore')
    .summary('Add the missing history from a backup')
    .description(
      'Add the missing history from a backup to the data of a stopped broker. Running instances and newer history stay as they are. In a cluster, the other replicas then fetch it from this broker.',
    )
    .option('--backup-id <number>', 'the backup (default: the newest one with complete history)')
    .option('--json', 'print JSON')
    .action(async (options: RestoreHistoryOptions) => {
      const { restoreHistory } = await import('./restore-history.js');
      await restoreHistory(options);
    });
  const acceptLoss = history
    .command('accept-loss')
    .summary('Stop reporting the missing history')
    .description(
      'Stop reporting what the history of a running server lacks now. Retention may then delete the last backup that has it. It needs MANAGEMENT_ENDPOINT_HISTORY_ENABLED=true.',
    )
    .action(async (options: HistoryOptions) => {
      const { acceptHistoryLoss } = await import('./history.js');
      await acceptHistoryLoss(options);
    });
  for (const command of [status, acceptLoss]) {
    command
      .option('--management-address <address>', 'management port of a broker', '127.0.0.1:9600')
      .option('--json', 'print JSON');
  }
  return restore;
}
