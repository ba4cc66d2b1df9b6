/** Masks variables that come from the engine and not from a query, such as the result of a process instance. */
import { documentEntries, documentFromEntries, type JsonDocument, type JsonText } from '@grevy/protocol';
import { independentTextsIn } from './independent-texts.js';
import { HIDDEN, MaskedNames } from './masked-names.js';
import { MaskedValues } from './masked-values.js';

/** Hides the variables that have a masked name. Copies of their values in other variables are hidden too. */
export function maskedDocument(variables: JsonDocument, maskedVariables: readonly string[]): JsonDocument {
  const names = new MaskedNames(maskedVariables);
  const entries = documentEntries(variables);
  const masked = entries.flatMap(([name, json]) => names.valuesIn(name, json));
  // It is unknown who wrote these variables. So they are treated as written by a worker, which may have copied a masked value
  // into them.
  const written = entries.map(([name, value]) => ({ name, value, origin: 'worker', isInitial: 0 }) as const);
  const values = new MaskedValues(masked, () => independentTextsIn(written, names, masked));
  return documentFromEntries(
    entries.map(([name, json]) => [
      name,
      (names.has(name) ? HIDDEN : values.hideInJson(json, names)) as JsonText,
    ]),
  );
}
