// The commands and flags in the manual's prose and tables, and in the advice of messages, exist as they are written.
import type { Command } from 'commander';
import { expect, it } from 'vitest';
import { USER_PAGES } from '@grevy/test-support/repository/pages';
import { filesBelow, readText } from '@grevy/test-support/repository/repository';
import { buildProgram } from '../../packages/cli/dist/grevy-program.js';

/** The flags of other programs that the manual names without their program, and FEEL's double negation. */
const FOREIGN_FLAGS: Readonly<Record<string, readonly string[]>> = {
  'docs/guides/containers.md': ['--backupId'],
  'docs/guides/troubleshooting.md': ['--max-old-space-size'],
  'docs/guides/upgrading.md': ['--reuse-values', '--reset-then-reuse-values'],
  'docs/reference/feel.md': ['--a'],
  'docs/reference/limits.md': ['--max-old-space-size'],
};

const program = buildProgram(false);
const withAllBelow = (command: Command): Command[] => [command, ...command.commands.flatMap(withAllBelow)];
const COMMANDS = withAllBelow(program);
const subcommand = (command: Command, name?: string) => command.commands.find((each) => each.name() === name);
const flagsIn = (text: string): string[] => text.match(/(?<![\w-])--[a-z][\w-]*/g) ?? [];
const has = (command: Command, flag: string) =>
  flag === '--help' || command.options.some(({ long }) => long === flag);

/** The command that the words name, and the words after its name. */
function resolve(words: readonly string[], command = program): [Command, readonly string[]] {
  const next = subcommand(command, words[0]);
  return next === undefined ? [command, words] : resolve(words.slice(1), next);
}

/** @param line what follows the word `grevy`. A word in capitals stands for a value, and arguments may be left out. */
function mistakesIn(line: string): readonly string[] {
  const [named, words] = resolve(
    line.replace(/ (?:[|>;#]|&&) .*|; .*|\)"$/, '').match(/(?:'[^']*'|"[^"]*"|\S)+/g) ?? [],
  );
  const command = subcommand(named, named._defaultCommandName) ?? named;
  const args: string[] = [];
  for (let index = 0; index < words.length; index++) {
    if (words[index] === '--' && command._passThroughOptions) break;
    const [flag, value] = words[index].split('=');
    if (!flag.startsWith('--')) args.push(flag);
    else if (!has(command, flag)) return [`there is no flag ${flag}`];
    const option = command.options.find(({ long }) => long === flag);
    const given = value ?? (option?.required ? words[++index] : undefined);
    if (/^[a-z]/.test(given ?? '') && option?.argChoices?.includes(given) === false)
      return [`${flag} does not take ${given}`];
    // The rest are further values of the flag, or the command line of another program.
    if (option?.variadic) while (/^[^-]/.test(words[index + 1] ?? '')) index++;
    if (args.length > 0 && command._passThroughOptions) break;
  }
  const { registeredArguments: expected, commands } = command;
  const isGroup = commands.length > 0 && (expected.length === 0 || command.usage() === '[command]');
  if (isGroup) return /^[a-z]/.test(args[0] ?? '') ? [`there is no command ${args[0]}`] : [];
  const count = args.filter((word) => word !== '…').length;
  return count > expected.length && !expected.at(-1)?.variadic ? ['it has too many arguments'] : [];
}

const linesIn = (text: string): string[] =>
  [...text.matchAll(/(?:^|[`$;] ?|npx |&& )grevy ([^`\n]+)/gm)].map(([, line]) => line);

/** The commands that a text names, with those below them. A list such as `grevy suspend`, `resume` names both. */
const commandsIn = (text: string): Command[] =>
  [...text.matchAll(/(?:grevy |`(?!grevy))([a-z][\w-]*)/g)]
    .flatMap(([, name]) => subcommand(program, name) ?? [])
    .flatMap(withAllBelow);

it.each(USER_PAGES)('%s names only commands and flags that exist', (page) => {
  const text = readText(page);
  const prose = text.replace(/^ *```[^]*?^ *```/gm, '');
  // The manual's test runs all other blocks.
  const skipped = [...text.matchAll(/^```sh (?:install|in-clone|needs-.*)\n([^]*?)^```/gm)].map(([, block]) =>
    block.replaceAll('\\\n', ''),
  );
  const ofCommands = [prose, ...skipped]
    .flatMap(linesIn)
    .flatMap((line) => mistakesIn(line).map((mistake) => `grevy ${line}: ${mistake}`));
  const ofFlags = prose.split('\n').flatMap((paragraph) => {
    // A flag belongs to the command that its row of a table is about, or else to any command.
    const owners = /^\| `grevy /.test(paragraph) ? commandsIn(paragraph) : COMMANDS;
    return [...paragraph.matchAll(/`([^`]+)`/g)].flatMap(([, span]) => {
      const [first = ''] = span.split(' ');
      const named = COMMANDS.filter((each) => each !== program && each.name() === first);
      const candidates = first.startsWith('--') ? owners : named.flatMap(withAllBelow);
      return (candidates.length === 0 ? [] : flagsIn(span))
        .filter((flag) => !candidates.some((each) => has(each, flag)) && !FOREIGN_FLAGS[page]?.includes(flag))
        .map((flag) => `${span}: there is no flag ${flag}`);
    });
  });

  expect([...ofCommands, ...ofFlags]).toEqual([]);
});

it('finds only commands and flags that exist in the advice of messages', () => {
  const found = filesBelow('packages', /\.tsx?$/)
    .filter((file) => /^packages\/[^/]+\/src\//.test(file))
    .flatMap((file) => {
      const source = readText(file).replace(/\$\{[^{}]*\}/g, 'VALUE');
      const advised = [...source.matchAll(/"grevy ([^"\n]+)"/g)].flatMap(([, line]) => mistakesIn(line));
      const flags = (file.startsWith('packages/cli/') ? (source.match(/Failure\([^;]*/g) ?? []) : []).flatMap(
        flagsIn,
      );
      const unknown = flags.filter(
        (flag) => !flag.includes('VALUE') && !COMMANDS.some((each) => has(each, flag)),
      );
      return [...advised, ...unknown].map((mistake) => `${file}: ${mistake}`);
    });

  expect(found).toEqual([]);
});

it.each([
  ['instances order --sorted key', 'there is no flag --sorted'],
  ['cluster grow', 'there is no command grow'],
  ['publish signal', 'there is no command signal'],
  ['instance KEY KEY', 'it has too many arguments'],
  ['init --template shop', '--template does not take shop'],
])('notices the mistake in "grevy %s"', (line, mistake) => {
  expect(mistakesIn(line)).toEqual([mistake]);
});
