/** Defines the subcommands of `grevy schedules`. */
import type { Command } from 'commander';
import { onRest, restAction } from '../../rest/rest-action.js';
import { addServerFlags } from '../../terminal/help-layout.js';
import type { ScheduleOptions } from './schedules.js';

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
      .action(async (processId: string, options: ScheduleOptions, self: Command) => {
        const command = await import('./schedules.js');
        await onRest(self, (rest) => command.changeSchedule(change, processId, rest, options));
      });
  }
  for (const command of group.commands) addServerFlags(command.option('--json', 'print JSON'));
}
