// How the text of a flag or an argument becomes its value.
import { expect, it } from 'vitest';
import { addFlags } from '../src/terminal/flag-options.js';
import { GrevyCommand } from '../src/terminal/flag-spelling.js';
import { parseFlagValue } from '../src/terminal/flag.js';
import { jsonObjectArgument } from '../src/terminal/json-argument.js';

it.each([
  ['int32', '-2147483648', -(2 ** 31)],
  ['int32', '0x7fff_ffff', 2 ** 31 - 1],
  ['int', '010', 8],
  ['float', '0.5', 0.5],
  ['float', 'Infinity', Infinity],
  ['strings', 'a, ,"b,""c"""', ['a', 'b,"c"']],
])('reads the %s %s', (type, text, value) => {
  expect(parseFlagValue(type, text)).toEqual(value);
});

it.each([
  ['int32', '-2147483649', 'out of range'],
  ['float', '1e999', 'out of range'],
  ['float', '', 'invalid syntax'],
  ['float', ' 1', 'invalid syntax'],
  ['float', '0,5', 'invalid syntax'],
])('refuses the %s %j', (type, text, reason) => {
  expect(() => parseFlagValue(type, text)).toThrow(reason);
});

it.each([
  ['--is-on x --my-name y', { isOn: true, myName: 'y' }, ['x']],
  ['--isOn x --myName y', { isOn: true, myName: 'y' }, ['x']],
  ['--isOn=false --myName=--isOn', { isOn: false, myName: '--isOn' }, []],
  ['--my-name --isOn', { myName: '--isOn' }, []],
  ['-- --isOn', {}, ['--isOn']],
])('reads both spellings of the flags in %s', (line, options, args) => {
  const command = new GrevyCommand().argument('[words...]');
  addFlags(command, [
    { name: 'isOn', type: 'bool', bare: 'true', description: '' },
    { name: 'myName', type: 'string', description: '' },
  ]);
  command.parse(line.split(' '), { from: 'user' });
  expect([command.opts(), command.args]).toEqual([options, args]);
});

it.each([
  [' ', /but got nothing$/],
  ['order.json', /--variables @order.json$/],
  ['{"a":?}', /column 6$/],
  [`"${'x'.repeat(70)}"`, /got ""x{59}…": (?!invalid JSON)/],
])('says why %j is no JSON object', async (text, message) => {
  await expect(jsonObjectArgument(text, '--variables')).rejects.toThrow(message);
});
