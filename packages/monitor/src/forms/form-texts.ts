/** The texts of form-js in the language of the page. `scripts/build/form-js-texts.mjs` sends its hard-coded texts here too. */
import { texts } from '../texts/texts.js';
import { localNumberText } from './number-entry.js';
import { patternMessage } from './pattern-message.js';
import type { Data } from './schema.js';

const PATTERN_ERROR = 'Field must match pattern {value}.';

/** A limit in a message is written as the person would enter it. */
export function translate(template: string, values: Data = {}): string {
  if (template === PATTERN_ERROR) return patternMessage(String(values['value']));
  const text = texts.form.messages[template] ?? template;
  return text.replace(/\{(\w+)\}/g, (placeholder, name: string) => {
    const value = String(values[name] ?? placeholder);
    return /^-?\d+\.\d+$/.test(value) ? localNumberText(value) : value;
  });
}
