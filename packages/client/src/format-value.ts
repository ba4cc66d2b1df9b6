/** Formats a caller's values for error messages. */
import { MAX_FORMATTED_VALUE_LENGTH } from './limits.js';

/**
 * Formats a value for an error message. Strings are quoted and truncated. Objects are named by their kind, because they all
 * convert to the same string.
 */
export function formatValue(value: unknown): string {
  if (Array.isArray(value)) return 'a list';
  if (typeof value === 'object' && value !== null) return 'an object';
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'string') return String(value);
  return value.length > MAX_FORMATTED_VALUE_LENGTH
    ? `${JSON.stringify(value.slice(0, MAX_FORMATTED_VALUE_LENGTH))}…`
    : JSON.stringify(value);
}
