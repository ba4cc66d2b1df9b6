/** Puts commands of zbctl on a commander program. */
import type { Command } from 'commander';
import { FlagValues, addFlags } from '../terminal/flag-options.js';
import { spellingIn } from '../terminal/flag-spelling.js';
import { gatewayOptions, withClient, type ClientDefaults } from '../terminal/gateway-options.js';
import { ProgressLine } from '../terminal/progress-line.js';
import { GROUP_SUMMARIES } from './commands.js';
import { ZbctlFailure, type ZbctlCommand } from './zbctl-command.js';

/** Adds the command to the program, below its group if it has one. */
export function mountCommand(program: Command, definition: ZbctlCommand, defaults: ClientDefaults): Command {
  const [first, second] = definition.path;
  const parent = second === undefined ? program : groupOf(program, first);
  const command = parent.command(second ?? first);
  command
    .summary(definition.summary)
    .description(definition.description ?? definition.summary)
    .usage(`${definition.usage === '' ? '' : `${definition.usage} `}[flags]`)
    .argument('[arguments...]')
    .action((args: readonly string[]) => runCommand(command, definition, defaults, args));
  addFlags(command, definition.flags);
  return command;
}

export async function runCommand(
  command: Command,
  definition: ZbctlCommand,
  defaults: ClientDefaults,
  args: readonly string[],
): Promise<void> {
  const flags = FlagValues.of(command);
  const run = definition.prepare(args);
  checkRequired(command, definition, flags);
  const progress = new ProgressLine(defaults.showsProgress);
  await withClient(gatewayOptions(flags), defaults, (client) => {
    const invocation = { client, flags, requestTimeoutMs: client.settings.requestTimeoutMs, progress };
    if (!defaults.explainsFailedJobs) return run(invocation);
    return run({
      ...invocation,
      failedJobNote: async (job) => {
        const { failedJobNote } = await import('../rest/failed-job.js');
        const { restClientOf } = await import('../rest/with-rest.js');
        return failedJobNote(job, restClientOf(flags, client));
      },
    });
  });
}

/**
 * Returns the command group of this name, and creates it if necessary. The group shows its help if its subcommand is missing or
 * unknown.
 */
export function groupOf(program: Command, name: string): Command {
  const existing = program.commands.find((command) => command.name() === name);
  if (existing !== undefined) return existing;
  const summary = GROUP_SUMMARIES.get(name) ?? '';
  const group = program.command(name).summary(summary).description(summary).usage('[command]');
  group
    .argument('[arguments...]')
    .allowUnknownOption()
    .action(() => group.outputHelp());
  return group;
}

function checkRequired(command: Command, { required = [] }: ZbctlCommand, flags: FlagValues): void {
  const missing = required.filter((name) => !flags.isGiven(name)).sort();
  if (missing.length === 0) return;
  const names = missing.map((name) => JSON.stringify(spellingIn(command, name))).join(', ');
  throw new ZbctlFailure(`required flag(s) ${names} not set`);
}
