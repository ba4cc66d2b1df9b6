// The values that a form draws.
import { expect, it } from 'vitest';
import { losesDigits } from '../src/forms/form-values.js';
import { escapeMarkdown } from '../src/forms/markdown.js';

it('knows which numbers lose digits', () => {
  const numbers = [
    '9007199254740991',
    '9007199254740993',
    '-0.5',
    '1.2345678901234567891',
    '1000',
    '12.',
    'text',
  ];
  expect(numbers.filter(losesDigits)).toEqual(['9007199254740993', '1.2345678901234567891']);
});

it('escapes markup in values and leaves addresses readable', () => {
  expect(escapeMarkdown('<b>*a*')).toBe('&#60;b&#62;&#42;a&#42;');
  expect(escapeMarkdown('https://example.com/a_b?c=1&d=2#e')).toBe('https://example.com/a_b?c=1&d=2#e');
});
