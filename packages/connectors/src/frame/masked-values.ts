/**
 * Marks the masked parts of variables. The connector has only a placeholder for them, so an expression that reads one has to fail,
 * or its result would be wrong.
 */
import { randomUUID } from 'node:crypto';
import type { JsonValue } from '@grevy/client';
import { PLACEHOLDER } from '@grevy/protocol/masked-placeholder';
import { ConnectorInputError } from '../errors.js';
import type { RestGateway } from '../gateway/rest-gateway.js';
import { isJsonList, isJsonObject, parseJson } from '../json.js';

/** The error code for an expression that reads a masked value. The error's message contains only names, and no values. */
export const MASKED_VARIABLE = 'MASKED_VARIABLE';

/**
 * The string that stands for a masked part of a variable. The server's fixed placeholder could also occur in the data of an
 * inbound event, which the same expressions read. This string is random, so it cannot.
 */
export const MASKED_MARK = `(hidden ${randomUUID()})`;

/** Marks the masked parts of a variable that a search has returned. */
export function markMasked(value: JsonValue): JsonValue {
  if (isJsonList(value)) return value.map(markMasked);
  if (!isJsonObject(value))
    return typeof value === 'string' && value.includes(PLACEHOLDER) ? MASKED_MARK : value;
  return Object.fromEntries(Object.entries(value).map(([key, entry]) => [key, markMasked(entry)]));
}

/** The error for the expression of a property that has read a masked part of the variable `name`. */
export function maskedValueError(property: string, name: string): ConnectorInputError {
  return new ConnectorInputError(
    `The ${property} needs a masked value of the variable '${name}', which connectors cannot read (grevy.rest.maskedVariables). ` +
      'Use a secret, or a variable that is not masked.',
    { code: MASKED_VARIABLE },
  );
}

/** Whether the server might mask variables. The result is false only if its health response says that it has no masks. */
export async function hasMasks(rest: RestGateway): Promise<boolean> {
  try {
    const health = parseJson((await rest.send({ method: 'GET', path: '/grevy/health' })).body.toString());
    return !isJsonObject(health) || health.hasMasks !== false;
  } catch {
    return true;
  }
}
