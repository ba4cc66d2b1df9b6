/** Defines the subcommands of `grevy copy`. */
import type { Command } from 'commander';
import { onRest } from '../../rest/rest-action.js';
import { confirmOnTerminal } from '../../terminal/confirm.js';
import { addServerFlags } from '../../terminal/help-layout.js';
import { type OutputOptions, printResult } from '../../terminal/output.js';

const QUESTION =
  'A released copy runs connectors, notifies people, exports, and deletes backups and shared documents. This cannot be undone.\n' +
  'Is the original stopped for good';
const RELEASED = 'The copy is released. Restart its brokers: each acts as production from its next start on.';

export function addCopyCommands(program: Command): void {
  const release = program
    .command('copy')
    .description('Turn a restored copy into production')
    .command('release')
    .description(
      'Remove the mark that "grevy restore --copy" has stored. It takes effect when the brokers are restarted.',
    )
    .option('--yes', 'do not ask for confirmation on a terminal')
    .option('--json', 'print JSON')
    .action(async (options: OutputOptions & { readonly yes?: boolean }, self: Command) => {
      await confirmOnTerminal(QUESTION, options);
      await onRest(self, (rest) => rest.send('POST', '/grevy/copy/release'));
      printResult(options, RELEASED, { isReleased: true });
    });
  addServerFlags(release);
}
