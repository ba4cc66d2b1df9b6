// A flag that is given twice keeps both values or fails. Only the flags that wrappers set first are overridden.
import { isDeepStrictEqual } from 'node:util';
import type { Command } from 'commander';
import { expect, it } from 'vitest';
import { buildProgram } from '../src/grevy-program.js';
import { containing, grevy } from './mock-api.js';

const commandsOf = (command: Command): Command[] => [command, ...command.commands.flatMap(commandsOf)];
const PAIRS = [
  ['true', 'false'],
  ['1', '2'],
  ['1s', '2s'],
  ['a=1', 'b=2'],
  ['[1]', '[2]'],
];

/** Gives a flag two values that it can read, and returns what becomes of the first. */
function fateOfFirstValue(command: Command, { long, argChoices, parseArg }, attribute: string): string {
  for (const [first, second] of argChoices === undefined ? PAIRS : [argChoices]) {
    try {
      command.parseOptions([`${long}=${first}`]);
    } catch {
      continue;
    }
    const before = structuredClone(command.getOptionValue(attribute));
    try {
      command.parseOptions([`${long}=${second}`]);
    } catch (error) {
      if (!isDeepStrictEqual(parseArg?.(second, before), parseArg?.(second)))
        return 'rejected, but collectable';
      return String(error).includes('takes one value') ? 'rejected' : String(error);
    }
    const after = command.getOptionValue(attribute);
    const sizeOf = (value) => (value instanceof Map ? value.size : Object.keys(value).length);
    return typeof after === 'object' && sizeOf(after) > sizeOf(before) ? 'kept' : 'dropped';
  }
  return 'unreadable';
}

it('drops the first value of no flag, except for hosts, ports and the data directory', () => {
  const others = new Set<string>();
  for (const command of commandsOf(buildProgram(true))) {
    for (const option of command.options.filter(({ required, optional }) => required || optional)) {
      const fate = fateOfFirstValue(command, option, option.attributeName());
      if (fate !== 'kept' && fate !== 'rejected') others.add(`${option.long} ${fate}`);
    }
  }
  const overridable = [
    'control-port',
    'data',
    'host',
    'management-host',
    'management-port',
    'port',
    'rest-port',
    'webhook-host',
    'webhook-port',
  ];
  expect([...others].sort()).toEqual(overridable.map((name) => `--${name} dropped`));
});

it('sends nothing if a flag has two values, and shows neither', async () => {
  const result = await grevy('create order --variables {"a":1} --variables {"password":2}');
  expect(result).toMatchObject({ exitCode: 2, requests: [], stderr: containing("'--variables") });
  expect(result.stderr).not.toContain('password');
});

it('accepts the same value twice', async () => {
  expect(await grevy('postgresql schema --schema sales --schema sales')).toMatchObject({ exitCode: 0 });
});
