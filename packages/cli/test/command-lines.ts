// Reads command lines with the definition of `grevy`, without running them.
import type { Command } from 'commander';
import { buildProgram } from '../src/grevy-program.js';

/** The words of a line as a shell passes them, up to a redirection. */
export const wordsOf = (line: string): string[] =>
  [...line.replace(/ [>|] .*/, '').matchAll(/(?:'[^']*'|"[^"]*"|[^\s'"])+/g)].map(([word]) =>
    word.replace(/'([^']*)'|"([^"]*)"/g, '$1$2'),
  );

export const commandsBelow = (command: Command): Command[] =>
  command.commands
    .filter((each) => each.name() !== '__complete')
    .flatMap((each) => [each, ...commandsBelow(each)]);

export const nameOf = (command: Command): string =>
  command.parent === null ? '' : `${nameOf(command.parent)} ${command.name()}`.trim();

/** @returns the command that the words would run @throws if they are not as it is defined */
export function parse(words: readonly string[]): Command {
  const program = buildProgram(true);
  let chosen = program;
  for (const command of commandsBelow(program)) {
    if (command._actionHandler !== null) command.action(() => void (chosen = command));
  }
  program.parse([...words], { from: 'user' });
  return chosen;
}
