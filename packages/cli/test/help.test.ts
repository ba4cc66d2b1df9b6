// The short and the full help of every command, and its examples.
import { expect, it } from 'vitest';
import { buildProgram } from '../src/grevy-program.js';
import { PREFERRED, RARE_OPTIONS } from '../src/help/contents.js';
import { EXAMPLES } from '../src/help/examples.js';
import { examplesOf } from '../src/help/format-help.js';
import { commandsBelow, nameOf, parse, wordsOf } from './command-lines.js';
import { grevy } from './mock-api.js';

const program = buildProgram(false);
const commands = commandsBelow(program);
const listedIn = (help: string) => [...help.matchAll(/^ {2}(\w[\w-]*) /gm)].map(([, name]) => name);

it('lists at most 25 commands, and ends with the way to see all of them', async () => {
  const { stdout, lines } = await grevy('--help');
  expect(listedIn(stdout).length).toBeLessThanOrEqual(25);
  expect(lines.at(-1)).toBe('"grevy --help-all" lists all commands.');
});

it('lists every command once in the full help', async () => {
  const { stdout } = await grevy('--help-all');
  const names = commands.filter(({ parent }) => parent === program).map(nameOf);
  expect(listedIn(stdout).sort()).toEqual([...names, 'help'].sort());
  expect(listedIn(/recovery:.*?\n\n/s.exec(stdout)[0])).toEqual(
    expect.arrayContaining(['log', 'copy', 'refused', 'history']),
  );
});

it('begins the help of every command with one or two examples, and has one line for the connection', () => {
  for (const command of commands) {
    const help = command.helpInformation();
    expect.soft(help).toMatch(new RegExp(`^Examples:\n(  grevy ${nameOf(command)}\\b.*\n){1,2}\nUsage:`));
    expect.soft(help.split('Usage:')[1]).not.toMatch(/^ +--(client-id|(rest-|management-)?address)/m);
  }
  expect(parse(['retry', '1']).helpInformation()).toMatch(/\nConnection: --address and --rest-address.*\n$/);
});

it('gives --rest-address to every command that takes --address, so that a script can always pass both', () => {
  const takes = (command, flag: string) => command.options.some(({ long }) => long === flag);
  const lacking = commands.filter((each) => takes(each, '--address') && !takes(each, '--rest-address'));
  expect(lacking.map(nameOf)).toEqual([]);
});

it('has examples that their commands accept', { tags: 'long' }, () => {
  for (const command of commands.filter((each) => nameOf(each) in EXAMPLES)) {
    for (const example of examplesOf(command)) {
      expect.soft(nameOf(parse(wordsOf(example).slice(1))), example).toBe(nameOf(command));
    }
  }
});

it('describes only commands that exist', () => {
  expect(commands.map(nameOf)).toEqual(
    expect.arrayContaining(Object.keys({ ...EXAMPLES, ...PREFERRED, ...RARE_OPTIONS })),
  );
});

it.each(['retry', 'resolve'])('shows the rare options of %s in the full help only', async (name) => {
  const rare = /^ +--(variables|refresh|variable-scope) /gm;
  expect((await grevy(`${name} --help`)).stdout).not.toMatch(rare);
  const { stdout, exitCode } = await grevy(`${name} --help-all`);
  expect([stdout.match(rare).length, exitCode]).toEqual([3, 0]);
  expect(stdout).toMatch(/\nConnection:\n.*--cert-path.*\(default: 10s\)\n$/s);
});

it.each([
  ['retry-now --help', 'Prefer "grevy retry"'],
  ['set variables --help', 'Prefer "grevy set-variables"'],
])('names the command to prefer in "%s"', async (line, text) => {
  expect((await grevy(line)).stdout.replaceAll('\n', ' ')).toContain(text);
});

it('defines every flag with dashes, and knows it in camel case too', () => {
  for (const command of commandsBelow(buildProgram(true))) {
    for (const option of command.options.filter(({ long }) => long !== '--help-all')) {
      expect(option.long).toMatch(/^--[a-z-]+$/);
      const camel = option.long.replace(/\b-(\w)/g, (_, letter) => letter.toUpperCase());
      // The values do not matter here, so none is checked.
      command.removeAllListeners(`option:${option.name()}`);
      expect.soft(command.parseOptions([camel, 'x']).unknown, camel).toEqual([]);
    }
  }
});
