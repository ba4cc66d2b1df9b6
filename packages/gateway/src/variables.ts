/** Parses the `variables` of requests, and handles the placeholder `"(hidden)"` for masked values in them. */
import {
  type Access,
  documentEntries,
  type JsonDocument,
  parseDocument,
  patternOfMaskedNames,
} from '@grevy/protocol';
import {
  mayHaveHiddenPart,
  PLACEHOLDER,
  PLACEHOLDER_REJECTION,
  scalarsOf,
} from '@grevy/protocol/masked-placeholder';
import { invalidArgument } from './errors.js';
import { type GatewaySettings, masksOfGateway } from './settings.js';

/** The JSON text of a client, or a document that was read with the rest of its request and need not be checked again. */
export type GivenVariables = string | { readonly document: JsonDocument };

/**
 * Parses JSON text into a canonical document. Blank text gives the empty document (spec 01 §9).
 * @throws GrpcError (INVALID_ARGUMENT) if the text is not a JSON object
 */
export function parseVariables(given: GivenVariables): JsonDocument {
  if (typeof given !== 'string') return given.document;
  const parsed = parseDocument(given);
  if (!parsed.ok) throw invalidArgument(parsed.message);
  return parsed.document;
}

/**
 * Parses variables that are new, so that there are no stored values for a masking placeholder to stand for. Such a placeholder is
 * therefore rejected.
 * @throws GrpcError (INVALID_ARGUMENT)
 */
export function parseNewVariables(
  given: GivenVariables,
  access: Access,
  settings: GatewaySettings,
): JsonDocument {
  const variables = parseVariables(given);
  if (hasMaskedValues(variables, access, settings))
    rejectMaskedPlaceholder(documentEntries(variables), access, settings);
  return variables;
}

/**
 * Rejects the placeholder `"(hidden)"` under a masked name. Under any other name it is allowed, because it may be real data.
 * @throws GrpcError (INVALID_ARGUMENT)
 */
export function rejectMaskedPlaceholder(
  variables: readonly (readonly [name: string, json: string])[],
  access: Access,
  settings: GatewaySettings,
): void {
  const masks = masksOf(access, settings);
  if (masks.length === 0) return;
  const suspects = variables.filter(([, json]) => mayHaveHiddenPart(json));
  for (const { variable, text, isMasked } of scalarsOf(suspects, patternOfMaskedNames(masks)))
    if (isMasked && text === PLACEHOLDER)
      throw invalidArgument(`In the variable '${variable}', ${PLACEHOLDER_REJECTION}`);
}

/**
 * Whether the variables may contain the placeholder of a masked value. If nothing is masked, the placeholder is an ordinary
 * string.
 */
export function hasMaskedValues(variables: JsonDocument, access: Access, settings: GatewaySettings): boolean {
  return masksOf(access, settings).length > 0 && mayHaveHiddenPart(variables);
}

/**
 * Returns the masking rules (variable names) to send to the engine with these variables. The engine needs the rules if the
 * placeholder "(hidden)" stands for part of a string, so that it can restore that part. If every placeholder is the entire value
 * of a masked variable or field, the list is empty.
 */
export function masksForEngine(
  documents: readonly JsonDocument[],
  { maskedVariables }: Access,
  settings: GatewaySettings,
): readonly string[] {
  const masks = maskedVariables.length > 0 ? maskedVariables : (settings.hiddenNames ?? []);
  if (masks.length === 0) return [];
  const suspects = documents.filter(mayHaveHiddenPart).flatMap((each) => documentEntries(each));
  for (const { text, isMasked } of scalarsOf(suspects, patternOfMaskedNames(masks)))
    if (text === PLACEHOLDER ? !isMasked : text.includes(PLACEHOLDER)) return masks;
  return [];
}

function masksOf({ maskedVariables }: Access, settings: GatewaySettings): readonly string[] {
  return maskedVariables.length > 0 ? maskedVariables : masksOfGateway(settings);
}
