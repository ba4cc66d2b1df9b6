/** Defines the subcommands of `grevy schedules`. */
import type { Command } from 'commander';
import { restAction } from '../../rest/rest-action.js';
import { addServerFlags } from '../../terminal/help-layout.js';

const CHANGES = [
  ['pause', 'Stop the timers that start a process, also for its later versions'],
  ['resume', 'End a pause; the runs that were missed are skipped'],
] as const;

export function addScheduleCommands(program: Command): void {
  const group = program.command('schedules').description('Show, pause and resume timer start events');
  group
    .command('list', { isDefault: true })
    .description('Show the timer start events with their next three runs')
    .action(restAction(async () => (await import('./schedules.js')).listSchedules));
  for (const [change, description] of CHANGES) {
    group
      .command(change)
      .description(description)
      .argument('<process>', 'id of the process')
      .option('--element <id>', 'only this timer start event')
      .option('--tenant <id>', 'the process of this tenant instead of the default one')
      .action(restAction(async () => (await import('./schedules.js')).changeSchedule.bind(null, change)));
  }
  for (const command of group.commands) addServerFlags(command.option('--json', 'print JSON'));
}
