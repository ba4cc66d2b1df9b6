/** Converts the static text of a model to FEEL, for expressions that are generated from parts. */

/**
 * Returns a FEEL expression that evaluates to exactly this string. FEEL cannot escape a quote that follows a backslash (spec 30
 * §12), so the string is split there into literals joined with `+`.
 */
export function feelTextOf(text: string): string {
  return text
    .split(/(?<=\\)(?=")/)
    .map((part) => `"${part.replace(/[\\"]/g, '\\$&')}"`)
    .join('+');
}
