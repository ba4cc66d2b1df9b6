/**
 * Makes an expression fail if it reads a masked variable. The connector has only a placeholder for the value, so the result would
 * otherwise be wrong.
 */
import { randomUUID } from 'node:crypto';
import type { JsonValue } from '@grevy/client';
import { FeelContext, type FeelValue, fromJson, isList } from '@grevy/feel';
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
const MARKER = `(hidden ${randomUUID()})`;

/** Marks the masked parts of a variable that a search has returned. */
export function markMasked(value: JsonValue): JsonValue {
  if (isJsonList(value)) return value.map(markMasked);
  if (!isJsonObject(value)) return typeof value === 'string' && value.includes(PLACEHOLDER) ? MARKER : value;
  return Object.fromEntries(Object.entries(value).map(([key, entry]) => [key, markMasked(entry)]));
}

/**
 * Converts a variable for FEEL so that reading a masked part throws a `ConnectorInputError`. Its other parts can be read.
 * @param property the property whose expression reads the variable
 */
export function guardedVariable(property: string, name: string, json: string): FeelValue {
  const value = fromJson(json);
  if (!json.includes(MARKER)) return value;
  return guarded(value, () => {
    throw new ConnectorInputError(
      `The ${property} needs a masked value of the variable '${name}', which connectors cannot read (grevy.rest.maskedVariables). ` +
        'Use a secret, or a variable that is not masked.',
      { code: MASKED_VARIABLE },
    );
  });
}

function guarded(value: FeelValue, reject: () => never): FeelValue {
  if (value === MARKER) return reject();
  if (isList(value)) return value.map((item) => guarded(item, reject));
  return value instanceof FeelContext ? new GuardedContext(value, reject) : value;
}

class GuardedContext extends FeelContext {
  constructor(
    private readonly context: FeelContext,
    private readonly reject: () => never,
  ) {
    super(context.identity);
  }

  override get(key: string): FeelValue | undefined {
    const value = this.context.get(key);
    return value === undefined ? undefined : guarded(value, this.reject);
  }

  override get size(): number {
    return this.context.size;
  }

  override keys(): readonly string[] {
    return this.context.keys();
  }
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
