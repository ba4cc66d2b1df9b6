/** `grevy notifications`: the commands for the channels of notifications. */
import type { Command } from 'commander';
import { lazyAction } from '../../terminal/lazy-action.js';

/**
 * Adds the group `grevy notifications` to the program.
 * @returns the subcommand that reads the server's settings
 */
export function addNotificationCommands(program: Command): Command {
  return program
    .command('notifications')
    .summary('Test the settings of notifications')
    .description('Test the settings below grevy.notifications.')
    .command('test')
    .summary('Send a test notification')
    .description(
      'Send a test notification through each channel that the settings have. It needs no running server; run it with the settings and the environment of one.',
    )
    .option('--to <address>', 'recipient of the e-mail (default: its sender)')
    .action(lazyAction(async () => (await import('./test-notification.js')).testNotification));
}
