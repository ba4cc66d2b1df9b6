import { expect, it } from 'vitest';
import { xmlText } from '../src/index.js';

const file = (encoding: string) => `<?xml version="1.0" encoding="${encoding}"?><a name="Größe"/>`;

it.each([
  ['ISO-8859-1', Buffer.from(file('ISO-8859-1'), 'latin1')],
  ['windows-1252', Buffer.from(file('windows-1252'), 'latin1')],
  ['UTF-16', Buffer.from(`\uFEFF${file('UTF-16')}`, 'utf16le')],
])('gives a file in %s as text that declares UTF-8', (_, bytes) => {
  expect(xmlText(bytes)).toBe(file('UTF-8'));
});

it.each([file('utf-8'), `\uFEFF${file('UTF-8')}`, '<a name="Größe"/>'])('leaves %s as it is', (text) => {
  expect(xmlText(Buffer.from(text))).toBe(text);
});
