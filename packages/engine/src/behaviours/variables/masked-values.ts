/** Replaces the placeholders of masked values in a variable that an operator sets (spec 13 §9.7). */
import { PLACEHOLDER, withStoredValues } from '@grevy/forms';
import type { JsonText } from '@grevy/protocol';
import { hasPlaceholder } from '@grevy/protocol/masked-placeholder';
import { Rejection } from '../../kernel/rejection.js';

export function keepMaskedValues(
  name: string,
  given: JsonText,
  stored: JsonText | undefined,
): JsonText | Rejection {
  const kept = hasPlaceholder(given) ? withStoredValues(given, stored) : given;
  // Canonical values are written again in their canonical form.
  if (typeof kept === 'string') return kept as JsonText;
  return new Rejection(
    'INVALID_ARGUMENT',
    `Nothing was changed. "${PLACEHOLDER}" in '${name}' cannot keep a masked value, because ${kept.problem}. Enter the real value`,
  );
}
