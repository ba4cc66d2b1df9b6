/**
 * Parses a command line like the original zbctl, with the same errors, into a command, flag values and arguments. Commander then
 * receives the call in an unambiguous form.
 */
import type { Command } from 'commander';
import { FlagFailure, flagValueOf } from '../terminal/flag-options.js';
import { dashed } from '../terminal/flag-spelling.js';
import type { Flag } from '../terminal/flag.js';
import { ZbctlFailure } from './zbctl-command.js';
import { suggestionsFor } from './suggestions.js';

export interface ZbctlCall {
  readonly command: Command;
  readonly asksForHelp: boolean;
  /** The same call as an unambiguous list of arguments for commander. */
  readonly canonical: readonly string[];
}

/** The flags of a call are invalid. The command's usage is printed with this error. */
export class CallFailure extends Error {
  override readonly name = 'CallFailure';

  constructor(
    message: string,
    readonly command: Command,
  ) {
    super(message);
  }
}

export type FlagsOf = (command: Command) => readonly Flag[];

/**
 * Parses a command line.
 * @param flagsOf returns a command's own flags, without inherited ones
 * @throws CallFailure for invalid flags, ZbctlFailure for an unknown command
 */
export function readCall(program: Command, words: readonly string[], flagsOf: FlagsOf): ZbctlCall {
  const { command, rest } = commandIn(program, words, flagsOf);
  const [unknown] = argumentsIn(rest, allFlags(command, flagsOf));
  if (command === program && unknown !== undefined) throw unknownCommand(program, unknown);
  const { values, args } = readFlags(command, rest, [...allFlags(command, flagsOf), HELP]);
  const help = values.filter(({ flag }) => flag === HELP).at(-1);
  const given = values.filter(({ flag }) => flag !== HELP).map(({ flag, text }) => `--${flag.name}=${text}`);
  return {
    command,
    asksForHelp: !isRunnable(command) || (help !== undefined && flagValueOf(HELP, help.text) === true),
    canonical: [...pathOf(command), ...given, '--', ...args],
  };
}

/** Returns the deepest command that the words name, together with the remaining words. */
export function commandIn(
  program: Command,
  words: readonly string[],
  flagsOf: FlagsOf,
): { readonly command: Command; readonly rest: readonly string[] } {
  let command = program;
  let rest = words;
  for (;;) {
    const [name] = argumentsIn(rest, allFlags(command, flagsOf));
    const child = command.commands.find((each) => each.name() === name);
    if (name === undefined || child === undefined) return { command, rest };
    rest = without(rest, name, allFlags(command, flagsOf));
    command = child;
  }
}

/** Returns false for a group, which only has subcommands and shows its help when it is called. */
export function isRunnable(command: Command): boolean {
  return command.usage() !== '[command]';
}

export function pathOf(command: Command): readonly string[] {
  return command.parent === null ? [] : [...pathOf(command.parent), command.name()];
}

const HELP: Flag = { name: 'help', short: 'h', type: 'bool', bare: 'true', description: '' };

/**
 * Returns the flags of the command and of all its ancestors. `--help` is not included, because it does not count as a known flag
 * until the command has been found.
 */
function allFlags(command: Command, flagsOf: FlagsOf): readonly Flag[] {
  const own = flagsOf(command);
  return command.parent === null ? own : [...own, ...allFlags(command.parent, flagsOf)];
}

/** Returns the positions of the words before `--` that are neither flags nor values of flags. */
function argumentPositions(words: readonly string[], flags: readonly Flag[]): readonly number[] {
  const positions: number[] = [];
  for (let index = 0; index < words.length; index++) {
    const word = words[index] ?? '';
    if (word === '--') break;
    const isFlag = word.startsWith('-') && word !== '-';
    if (isFlag && takesNext(word, flags)) index++;
    else if (!isFlag && word !== '') positions.push(index);
  }
  return positions;
}

/** Returns whether a flag consumes the next word. An unknown flag is assumed to take a value. */
function takesNext(word: string, flags: readonly Flag[]): boolean {
  if (word.includes('=') || (!word.startsWith('--') && word.length > 2)) return false;
  const flag = flags.find(
    ({ name, short }) => dashed(word) === `--${dashed(name)}` || word === `-${short ?? ''}`,
  );
  return flag?.bare === undefined;
}

function argumentsIn(words: readonly string[], flags: readonly Flag[]): readonly string[] {
  return argumentPositions(words, flags).map((position) => words[position] ?? '');
}

function without(words: readonly string[], name: string, flags: readonly Flag[]): readonly string[] {
  const position = argumentPositions(words, flags).find((each) => words[each] === name);
  return words.filter((_, index) => index !== position);
}

interface GivenFlag {
  readonly flag: Flag;
  readonly text: string;
}

function readFlags(
  command: Command,
  words: readonly string[],
  flags: readonly Flag[],
): { readonly values: readonly GivenFlag[]; readonly args: readonly string[] } {
  const values: GivenFlag[] = [];
  const args: string[] = [];
  const waiting = [...words];
  const fail = (message: string): never => {
    throw new CallFailure(message, command);
  };
  const take = (flag: Flag, text: string): void => {
    try {
      flagValueOf(flag, text);
    } catch (error) {
      if (error instanceof FlagFailure) fail(error.message);
      throw error;
    }
    values.push({ flag, text });
  };
  const readLong = (word: string): void => {
    const [, name = '', text] = /^--([^=]*)(?:=([^]*))?$/.exec(word) ?? [];
    if (name === '' || name.startsWith('-')) fail(`bad flag syntax: ${word}`);
    const flag = flags.find((each) => dashed(each.name) === dashed(name));
    if (flag === undefined) return fail(`unknown flag: --${name}`);
    take(flag, text ?? flag.bare ?? waiting.shift() ?? fail(`flag needs an argument: --${name}`));
  };
  const readShort = (word: string): void => {
    for (let letters = word.slice(1); letters !== '';) {
      const [letter = ''] = letters;
      const flag = flags.find(({ short }) => short === letter);
      if (flag === undefined) return fail(`unknown shorthand flag: '${letter}' in -${letters}`);
      const behind = letters.slice(letter.length);
      if (behind.length > 1 && behind.startsWith('=')) return take(flag, behind.slice(1));
      if (flag.bare === undefined) {
        const text = behind === '' ? waiting.shift() : behind;
        return take(flag, text ?? fail(`flag needs an argument: '${letter}' in -${letters}`));
      }
      take(flag, flag.bare);
      letters = behind;
    }
  };
  for (let word = waiting.shift(); word !== undefined; word = waiting.shift()) {
    if (word === '--') args.push(...waiting.splice(0));
    else if (word.startsWith('--')) readLong(word);
    else if (word.startsWith('-') && word !== '-') readShort(word);
    else args.push(word);
  }
  return { values, args };
}

function unknownCommand(program: Command, name: string): ZbctlFailure {
  const names = program.commands.map((command) => command.name()).filter((each) => !each.startsWith('__'));
  const suggestions = suggestionsFor(name, names);
  const hint = suggestions.length === 0 ? '' : `\n\nDid you mean this?\n\t${suggestions.join('\n\t')}\n`;
  return new ZbctlFailure(
    `unknown command ${JSON.stringify(name)} for "${program.name()}"${hint}\nRun '${program.name()} --help' for usage.`,
  );
}
