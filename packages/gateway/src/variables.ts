/** The `variables` of requests. */
import { type Access, type JsonDocument, parseDocument } from '@grevy/protocol';
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import { invalidArgument } from './errors.js';
import type { GatewaySettings } from './settings.js';

/** The JSON text of a client, or a document that was read with the rest of its request and need not be checked again. */
export type GivenVariables = string | { readonly document: JsonDocument };

/**
 * The canonical document of a JSON text; blank text is the empty document (spec 01 §9).
 * @throws GrpcError (INVALID_ARGUMENT) if the text is not JSON, or no object.
 */
export function parseVariables(given: GivenVariables): JsonDocument {
  if (typeof given !== 'string') return given.document;
  const parsed = parseDocument(given);
  if (!parsed.ok) throw invalidArgument(parsed.message);
  return parsed.document;
}

/** Without masks, the placeholder is an ordinary string. */
export function hasMaskedValues(variables: JsonDocument, access: Access, settings: GatewaySettings): boolean {
  return (
    (settings.keepsHiddenValues === true || access.maskedVariables.length > 0) && mayHaveHiddenPart(variables)
  );
}
