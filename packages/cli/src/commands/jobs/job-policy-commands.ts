/** Defines `grevy job-types` and the subcommands of `grevy job-policy`. */
import type { Command } from 'commander';
import { restAction } from '../../rest/rest-action.js';
import { addServerFlags } from '../../terminal/help-layout.js';

const CHANGES = [
  ['pause', 'Stop handing out jobs; the active ones can still finish'],
  ['resume', 'End a pause'],
  ['delete', 'Delete a policy, with its pause'],
] as const;

export function addJobPolicyCommands(program: Command): void {
  const types = program
    .command('job-types')
    .summary('Show the open jobs by type')
    .description('Show the open jobs by type, with their workers and the reasons for which they wait')
    .action(restAction(async () => (await import('./job-types.js')).listJobTypes));
  const group = program.command('job-policy').description('Pause, limit and back off the jobs of a type');
  group
    .command('list')
    .description('Show the job policies')
    .action(restAction(async () => (await import('./job-policies.js')).listPolicies));
  const onScope = (name: string, description: string) =>
    group
      .command(name)
      .description(description)
      .argument('<type>', 'the job type')
      .option('--process <id>', 'only the jobs of this process')
      .option('--element <id>', 'only the jobs of this element of the process')
      .option('--tenant <id>', 'the jobs of this tenant instead of the default one');
  onScope('set', 'Create or change a policy. The fields that you do not name stay as they are.')
    .option('--backoff <duration>', 'delay after the first failure, such as 10s, or "none"')
    .option('--backoff-factor <number>', 'growth of the delay with each failure (default 2)')
    .option('--max-backoff <duration>', 'the longest delay (default 1h)')
    .option('--max-timeouts <number>', 'the timeout that raises an incident, or "none"')
    .option('--max-active <number>', 'activated jobs in the whole cluster, or "none"')
    .option('--rate <number/duration>', 'activations in the whole cluster, such as 100/1m, or "none"')
    .action(restAction(async () => (await import('./job-policies.js')).setPolicy));
  for (const [change, description] of CHANGES) {
    onScope(change, description).action(
      restAction(async () => (await import('./job-policies.js')).changePolicy.bind(null, change)),
    );
  }
  for (const command of [types, ...group.commands]) addServerFlags(command.option('--json', 'print JSON'));
}
