/** Defines the subcommands of `grevy timers`. */
import type { Command } from 'commander';
import { addServerFlags } from '../../terminal/help-layout.js';
import type { OutputOptions } from '../../terminal/output.js';
import { onRest } from '../monitoring-commands.js';
import type { RescheduleOptions } from './timers.js';

const TIMER_ARGUMENT =
  'id of the timer event or of what waits for it, or the key of a timer; needed if there are several';

export function addTimerCommands(program: Command): void {
  const timers = program.command('timers').description('Show, fire and reschedule timers');
  const onInstance = (name: string, description: string) =>
    timers
      .command(name, { isDefault: name === 'list' })
      .description(description)
      .argument('<key>', 'key of the process instance')
      .option('--json', 'print JSON');
  const list = onInstance('list', 'Show the timers that a process instance waits for').action(
    async (key: string, options: OutputOptions, self: Command) => {
      const command = await import('./timers.js');
      await onRest(self, (rest) => command.listTimers(key, rest, options));
    },
  );
  const fire = onInstance('fire', 'Trigger a timer now; the later occurrences of a cycle keep their times')
    .argument('[timer]', TIMER_ARGUMENT)
    .action(async (key: string, timer: string | undefined, options: OutputOptions, self: Command) => {
      const command = await import('./timers.js');
      await onRest(self, (rest) => command.fireTimer(key, timer, rest, options));
    });
  const reschedule = onInstance('reschedule', 'Give a timer another due date; an interval continues from it')
    .argument('[timer]', TIMER_ARGUMENT)
    .option('--at <date>', 'date and time with an offset, such as 2030-01-31T09:00:00+01:00')
    .option('--in <duration>', 'time from now, such as 90m')
    .action(async (key: string, timer: string | undefined, options: RescheduleOptions, self: Command) => {
      const command = await import('./timers.js');
      await onRest(self, (rest) => command.rescheduleTimer(key, timer, rest, options));
    });
  for (const command of [list, fire, reschedule]) addServerFlags(command);
}
