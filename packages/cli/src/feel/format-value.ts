/** Formats FEEL values and warnings as human-readable text. */
import { LimitExceeded, textOf, type FeelValue, type Warning } from '@grevy/feel';
import { inPlainWords } from '@grevy/api/plain-words';

/** Formats a value in FEEL notation, except that a top-level string has no quotes. */
export function formatValue(value: FeelValue): string {
  return typeof value === 'string' ? value : feelNotation(value);
}

/** Formats a value in FEEL notation. If the value exceeds a limit, it returns a message that names the limit. */
export function feelNotation(value: FeelValue): string {
  try {
    return textOf(value);
  } catch (error) {
    if (!(error instanceof LimitExceeded)) throw error;
    return `(${error.message})`;
  }
}

export function formatWarning({ type, message }: Warning): string {
  return `warning: ${inPlainWords(message)} [${type}]`;
}
