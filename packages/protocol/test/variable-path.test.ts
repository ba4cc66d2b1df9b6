// Paths are written as in FEEL, and every path can be written (spec 13 §9.7).
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { formatVariablePath, parseVariablePath, splitAssignment } from '../src/variable-path.js';

it.each([
  ['items[2].price', ['items', 2, 'price']],
  ['`order id`.`a.b`[1][2]', ['order id', 'a.b', 1, 2]],
  ['größe.first-name.0', ['größe', 'first-name', '0']],
])('reads %s', (text, path) => {
  expect(parseVariablePath(text)).toEqual({ ok: true, path });
});

it.each([
  ['items[0].price', 'the first item is items[1]'],
  ['items[-1]', 'counted from 1'],
  ['', 'must start with the name'],
  ['items[*]', 'from character 6'],
  ['a..b', 'from character 2'],
  ['order id', 'backticks'],
  [`a${'.b'.repeat(64)}`, 'more than 64 steps'],
])('rejects %s', (text, message) => {
  expect(parseVariablePath(text).message).toContain(message);
});

it('reads what it has written, also before an equals sign', async () => {
  const name = fc.string({ unit: fc.constantFrom(...'a1.[]`= "ü') });
  await fc.assert(
    fc.property(
      name,
      fc.array(fc.oneof(name, fc.integer({ min: 1, max: 999 }))),
      name,
      (first, steps, value) => {
        const text = formatVariablePath([first, ...steps]);
        expect(parseVariablePath(text)).toEqual({ ok: true, path: [first, ...steps] });
        expect(splitAssignment(`${text}=${value}`)).toEqual([text, value]);
      },
    ),
  );
});
