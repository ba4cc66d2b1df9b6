/** Computes the variables that `resultVariable` and `resultExpression` produce from a response or an event (spec 34 §2.2). */
import type { JsonObject, JsonValue } from '@grevy/client';
import { ConnectorInputError } from '../errors.js';
import { markUntrusted, TYPE_KEY } from '../gateway/untrusted-documents.js';
import { isJsonObject, jsonText } from '../json.js';
import { FUNCTION_KEY } from './document-functions.js';
import { evaluateExpression, type ExpressionRuntime } from './expressions.js';
import { rejectUnreadablePart } from './unreadable-body.js';

/** Task headers, or the properties of an inbound element. */
export type Settings = Readonly<Record<string, string | undefined>>;

/** Returns a setting's value. A blank setting counts as missing. */
export function settingOf(settings: Settings, name: string): string | undefined {
  const text = settings[name]?.trim();
  return text === '' || text === '=' ? undefined : text;
}

/** Returns the variables for an expression on a response: `response` itself, and each of its fields. */
export function namesOf(response: JsonValue): JsonObject {
  return { ...(isJsonObject(response) && response), response };
}

/**
 * Returns the output variables, or undefined if neither `resultVariable` nor `resultExpression` is set.
 * @throws ConnectorInputError if the result expression fails, or the variables would contain a body that is not text
 */
export function outputOf(
  settings: Settings,
  response: JsonValue,
  runtime?: ExpressionRuntime,
): JsonObject | undefined {
  const variable = settingOf(settings, 'resultVariable');
  const expression = settingOf(settings, 'resultExpression');
  if (variable !== undefined) rejectUnreadablePart(response);
  if (expression === undefined) return variable === undefined ? undefined : { [variable]: response };
  const result = evaluateExpression('resultExpression', expression, namesOf(response), runtime) ?? {};
  // Document references in a remote response could be forged, so they were marked as untrusted on arrival. References inside a
  // JSON string escape that marking. So if the expression uses `from json`, its result is marked too.
  const parsesText = /from\s+json/.test(expression) && !expression.includes(TYPE_KEY);
  const entries = parsesText ? markUntrusted(result) : result;
  if (!isJsonObject(entries)) {
    throw new ConnectorInputError(
      'Expected the resultExpression to give a context, such as ={total: body.total}.',
    );
  }
  if (jsonText(entries).includes(`"${FUNCTION_KEY}":`)) {
    throw new ConnectorInputError(
      `The result of the resultExpression must not have the key '${FUNCTION_KEY}'.`,
    );
  }
  return { ...(variable !== undefined && { [variable]: response }), ...entries };
}
