/**
 * Defines the commands for shell completion: `completion SHELL` prints a script, which calls the hidden `__complete` for
 * candidates.
 */
import type { Command } from 'commander';
import { UsageFailure } from '../terminal/failure.js';
import { candidatesFor } from './complete.js';
import { SHELLS, completionScript, isShell } from './completion-script.js';

export function addCompleteCommand(program: Command): void {
  program
    .command('__complete', { hidden: true })
    .argument('[words...]')
    .action((words: readonly string[]) => {
      for (const { word, description } of candidatesFor(program, words)) {
        process.stdout.write(`${word}\t${description}\n`);
      }
    });
}

export function addCompletionCommand(program: Command): void {
  const print = (shell: string): void => {
    if (!isShell(shell)) throw new UsageFailure(`Shells are ${SHELLS.join(', ')}, but got "${shell}"`);
    process.stdout.write(completionScript(shell, program.name()));
  };
  program
    .command('completion')
    .summary('Print a completion script for a shell')
    .description(`Print a completion script for a shell: ${SHELLS.join(', ')}`)
    .argument('<shell>', SHELLS.join(', '))
    .action(print);
  program
    .command('generate')
    .summary('Alias for compatibility with zbctl')
    .description('Print a completion script for a shell (alias for compatibility with zbctl)')
    .command('completion')
    .description('Print a completion script for a shell')
    .option('--shell <shell>', SHELLS.join(', '), 'bash')
    .action(({ shell }: { readonly shell: string }) => print(shell));
}
