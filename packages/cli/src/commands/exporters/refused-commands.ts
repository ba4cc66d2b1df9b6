/** Defines the command group `grevy refused`. The code of each command is loaded only when it runs. */
import type { Command } from 'commander';
import { addManagementFlags } from '../../terminal/help-layout.js';
import { lazyAction } from '../../terminal/lazy-action.js';
import type { RefusedAction } from './refused.js';

const DESCRIPTIONS: readonly (readonly [RefusedAction, string])[] = [
  ['list', 'Show how many records each exporter has set aside, and in which files'],
  ['retry', 'Export them again; those that the target still rejects stay set aside'],
  ['discard', 'Discard them, so that the broker is healthy again; their files are renamed, not deleted'],
];

export function addRefusedCommands(program: Command): void {
  const group = program
    .command('refused')
    .summary("List, retry and discard an exporter's rejected records")
    .description(
      'Deal with the records that the target of an exporter has rejected, on all brokers. The server needs MANAGEMENT_ENDPOINT_EXPORTING_ENABLED=true.',
    );
  for (const [action, description] of DESCRIPTIONS) {
    group
      .command(action)
      .description(description)
      .option('--exporter <id>', 'only the records of this exporter')
      .action(lazyAction(async () => (await import('./refused.js')).refused.bind(null, action)));
  }
  for (const command of group.commands) addManagementFlags(command);
}
