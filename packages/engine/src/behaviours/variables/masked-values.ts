/** Replaces the placeholders of masked values in a variable that an operator sets (spec 13 §9.7). */
import { withStoredValues } from '@grevy/forms';
import type { JsonText } from '@grevy/protocol';
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import { CorrectionRejection } from '../../corrections/rejection.js';

export function keepMaskedValues(
  name: string,
  given: JsonText,
  stored: JsonText | undefined,
): JsonText | CorrectionRejection {
  const kept = mayHaveHiddenPart(given) ? withStoredValues(given, stored) : given;
  // Canonical values are written again in their canonical form.
  if (typeof kept === 'string') return kept as JsonText;
  return new CorrectionRejection({ kind: 'UNRESOLVED_PLACEHOLDER', name, problem: kept.problem });
}
