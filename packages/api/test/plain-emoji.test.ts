// Values are shown with the characters that people have typed.
import { expect, it } from 'vitest';
import { withPlainEmoji } from '../src/plain-emoji.js';

it.each([
  [String.raw`{"\uD842\uDFB7":"Thanks \ud83d\ude00"}`, '{"𠮷":"Thanks 😀"}'],
  [String.raw`"C:\\\uD83D\uDE00"`, '"C:\\\\😀"'],
])('shows %s as %s', (json, shown) => {
  expect(withPlainEmoji(json)).toBe(shown);
  expect(JSON.parse(shown)).toEqual(JSON.parse(json));
});

it.each([
  String.raw`"\\uD83D\uDE00"`,
  String.raw`"\uDE00\uD83D"`,
  String.raw`"\u001B\u202E"`,
  String.raw`"\uD83D\uDE`,
])('keeps the escapes of %s', (json) => expect(withPlainEmoji(json)).toBe(json));
