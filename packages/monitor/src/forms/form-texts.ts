/**
 * Translates the texts of form-js into the page's language. `scripts/build/form-js-texts.mjs` patches form-js so that its
 * hard-coded texts are translated here too.
 */
import { containsWords } from '@grevy/api/search';
import type { BrokenRule } from '@grevy/forms';
import { texts } from '../texts/texts.js';
import { localNumberText } from './number-entry.js';
import { patternMessage } from './pattern-message.js';
import type { Data } from './schema.js';

/** Translates a form-js message and fills in its placeholders. Decimal numbers get the local decimal separator. */
export function translate(template: string, values: Data = {}): string {
  const text = texts.form.messages[template] ?? template;
  return text.replace(/\{(\w+)\}/g, (placeholder, name: string) => {
    const value = String(values[name] ?? placeholder);
    return /^-?\d+\.\d+$/.test(value) ? localNumberText(value) : value;
  });
}

/** The validation messages, worded as in form-js, because users know them from the Modeler's preview. */
const RULE_TEXTS = {
  required: 'Field is required.',
  decimalDigits: 'Value is expected to have at most {value} decimal digits.',
  increment: 'Please select a valid value, the two nearest valid values are {previousValue} and {nextValue}.',
  min: 'Field must have minimum value of {value}.',
  max: 'Field must have maximum value of {value}.',
  minLength: 'Field must have minimum length of {value}.',
  maxLength: 'Field must have maximum length of {value}.',
  email: 'Field must be a valid email.',
  phone: 'Field must be a valid international phone number. (e.g. +4930664040900)',
};
const FEW_DIGITS_TEXTS = [
  'Value is expected to be an integer.',
  'Value is expected to have at most 1 decimal digit.',
];

/**
 * Returns the error message for a violated validation rule.
 * @param patternText the form author's own message for a pattern mismatch
 */
export function formatBrokenRule(
  { rule, limits: [value = '', nextValue] = [] }: BrokenRule,
  patternText?: string,
): string {
  if (rule === 'masked') return texts.form.needsMasked;
  if (rule === 'invalidRule') return texts.form.pattern.invalid;
  if (rule === 'pattern') return patternText || patternMessage(value);
  const text = (rule === 'decimalDigits' && FEW_DIGITS_TEXTS[Number(value)]) || RULE_TEXTS[rule];
  return translate(text, { value, previousValue: value, nextValue });
}

/** Returns the test by which a select finds its options. The typed text is one phrase, so accents are ignored but `C#` is not `C`. */
export function findsLabel(typed: string): (label: string) => boolean {
  return containsWords(typed === '' ? '' : JSON.stringify(typed));
}
