import { expect, it } from 'vitest';
import { charsetOf, decodeText } from '../src/text.js';

it('prefers the byte order mark to the declared charset, and drops it', () => {
  expect(decodeText(Buffer.from('\ufeffä'), 'windows-1252')).toBe('ä');
  expect(decodeText(Buffer.from('\ufeffä', 'utf16le'), 'utf-8')).toBe('ä');
});

it('keeps a U+FFFD that the text really has', () => {
  expect(decodeText(Buffer.from('a\ufffd'))).toBe('a\ufffd');
});

it('rejects UTF-16 without a mark, unless it is declared', () => {
  const bytes = Buffer.from('a: 1', 'utf16le');
  expect(() => decodeText(bytes)).toThrow('column 2 has a NUL character. Save it as UTF-8');
  expect(decodeText(bytes, 'utf-16le')).toBe('a: 1');
});

it.each([
  ['text/plain; Charset="Shift_JIS"', 'shift_jis'],
  ['text/plain; charset=binary', 'utf-8'],
  [undefined, 'utf-8'],
])('finds the charset of %s', (contentType, charset) => {
  expect(charsetOf(contentType)).toBe(charset);
});
