// Text that people give to a command, saved as their system saves it: read, or refused with the place and what to do.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { EditArguments } from '../src/commands/variables/edit-arguments.js';
import { jsonObjectArgument } from '../src/terminal/json-argument.js';
import { linesOf } from '../src/terminal/json-lines.js';
import { editedVariablesOf } from '../src/zbctl/variables.js';

const directory = mkdtempSync(join(tmpdir(), 'grevy-text-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function argument(bytes: Uint8Array): Promise<string> {
  const file = join(directory, 'variables.json');
  writeFileSync(file, bytes);
  return jsonObjectArgument(`@${file}`, '--variables');
}

const OBJECT = '{"city":"Köln"}';

describe('a value in an argument', () => {
  /** What Node.js makes of an argument in a Windows code page. */
  const damaged = Buffer.from(OBJECT, 'latin1').toString();

  it('is refused if its bytes were not UTF-8', async () => {
    await expect(jsonObjectArgument(damaged, '--variables')).rejects.toThrow(
      '--variables has bytes that are not UTF-8',
    );
    expect(() => new EditArguments({ set: [`address:=${damaged}`] })).toThrow('--set has bytes');
    expect(() => editedVariablesOf({ text: () => damaged })).toThrow('--variables has bytes');
  });

  it('can have the replacement character as an escape, or in a file', async () => {
    expect(await jsonObjectArgument('{"city":"K\\ufffdln"}', '--variables')).toBe(damaged);
    expect(await argument(Buffer.from(damaged))).toBe(damaged);
  });
});

describe('a JSON object in a file', () => {
  it.each([
    ['UTF-8', Buffer.from(OBJECT)],
    ['UTF-8 with a mark', Buffer.from(`\ufeff${OBJECT}`)],
    ['UTF-16 as PowerShell writes it', Buffer.from(`\ufeff${OBJECT}\r\n`, 'utf16le')],
  ])('is read from %s', async (_, bytes) => {
    expect(await argument(bytes)).toBe(OBJECT);
  });

  it('is refused in a Windows code page', async () => {
    await expect(argument(Buffer.from(OBJECT, 'latin1'))).rejects.toThrow(
      /--variables names the file .+, which cannot be read: it is not saved as UTF-8.* column 11 /,
    );
  });

  it('is refused when a second one follows, which would be lost', async () => {
    await expect(argument(Buffer.from('{"a":1}\n{"a":2}\n'))).rejects.toThrow(
      '--variables needs one JSON object, but in line 2 something follows it: "{"a":2}"',
    );
  });
});

describe('JSON with a mistake', () => {
  it.each([
    ['{\n  "a": 1,\n}', 'got "}": invalid JSON at line 3, column 1: a value is missing after the comma'],
    ['{"price": 1,5}', 'column 13: the comma separates entries; decimals have a point'],
    [
      '{"a": 1\n"b": 2}',
      'got ""b": 2}": invalid JSON at line 2, column 1: a comma or a colon is missing before it',
    ],
    ['{"a": 1', 'column 8: the end is missing'],
    ['{"a": "b\nc"}', 'line 1, column 9: a string must end on the same line; \\n stands for a line break'],
    ['// a\n{}', 'column 1: JSON has no comments'],
    ['{“a”: 1}', 'column 2: it has typographic quotes; JSON has "'],
    ['{"a": NaN}', 'column 7: JSON has no such number; null stands for none'],
    ['{"a": True}', 'column 7: JSON has true, false and null'],
    ['```json\n{}\n```', 'column 1: Markdown code fences are not part of JSON'],
    ['{a: 1}', 'column 2: names and strings need quotes'],
    ['{"a":\u00a01}', 'column 6: it is the invisible character U+00A0'],
  ])('%j', async (text, message) => {
    await expect(argument(Buffer.from(text))).rejects.toThrow(message);
  });
});

it.each(['{total:5}', "'{total:5}'", "'{total:"])(
  'what a Windows shell has left of JSON, %s, is refused with a way round',
  async (left) => {
    await expect(jsonObjectArgument(left, '--variables')).rejects.toThrow(
      'save the JSON in a file: --variables "@FILE"',
    );
  },
);

describe('the lines of a stream', () => {
  async function read(bytes: Uint8Array, pieceSize: number): Promise<readonly string[]> {
    async function* pieces() {
      for (let at = 0; at < bytes.length; at += pieceSize)
        yield await Promise.resolve(bytes.subarray(at, at + pieceSize));
    }
    const lines: string[] = [];
    for await (const { number, text } of linesOf(pieces())) lines.push(`${number}: ${text().trim()}`);
    return lines;
  }
  // In UTF-16 the bytes of a line feed, 00 and 0A, also meet between U+0A01 and U+0100.
  const text = '"Я"\r\n\n"\u0a01\u0100\u0a01"\n"end"';
  const lines = ['1: "Я"', '2: ', '3: "\u0a01\u0100\u0a01"', '4: "end"'];

  it.each([1, 2, 3, 7, 100])(
    'are the same in every encoding and in pieces of %i bytes',
    async (pieceSize) => {
      expect(await read(Buffer.from(text), pieceSize)).toEqual(lines);
      const utf16 = Buffer.from(`\ufeff${text}`, 'utf16le');
      expect(await read(utf16, pieceSize)).toEqual(lines);
      expect(await read(Buffer.from(utf16).swap16(), pieceSize)).toEqual(lines);
    },
  );
});
