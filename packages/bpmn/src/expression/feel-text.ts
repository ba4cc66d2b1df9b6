/** Converts the static text of a model to FEEL, for expressions that are generated from parts. */

/**
 * An expression whose value is exactly this string. A quote that follows a backslash cannot be escaped in FEEL (spec 30 §12),
 * so the literal is split there.
 */
export function feelTextOf(text: string): string {
  return text
    .split(/(?<=\\)(?=")/)
    .map((part) => `"${part.replace(/[\\"]/g, '\\$&')}"`)
    .join('+');
}
