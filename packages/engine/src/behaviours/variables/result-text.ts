/** The JSON text that a FEEL result has as a variable (spec 14 §12). */
import { toJson, variableText, variableTextWithSeconds, type FeelValue, type Temporal } from '@grevy/feel';
import { javaDoubleText, jsonString, type ErrorType, type JsonText } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { Failure } from '../../failure.js';

/** Serializers that format strings and floats like the variables that clients send, so that equal values have equal texts. */
export const VARIABLE_TEXTS = { writeString: jsonString, writeDouble: javaDoubleText };

/**
 * Formats a date, time or duration as it is stored in a variable. For definitions that are stored without `keepsZeroSeconds`, the
 * seconds are omitted if they are zero (ADR 119).
 */
export function storedText(
  value: Temporal,
  definition: { readonly keepsZeroSeconds: boolean } | undefined,
): string {
  return definition?.keepsZeroSeconds === true ? variableTextWithSeconds(value) : variableText(value);
}

/** Serializes a FEEL result as a variable. A value that is too deep or too long yields a failure rather than an engine error. */
export function resultText(
  { processing, value: { processDefinitionKey } }: ElementContext,
  value: FeelValue,
  errorType: ErrorType,
): JsonText | Failure {
  const result = toJson(value, {
    temporalText: (time) =>
      storedText(time, processing.state.processDefinitions.get(processDefinitionKey)?.value),
    keepsVariables: true,
    budget: processing.expressionBudget,
    ...VARIABLE_TEXTS,
  });
  return result.ok ? (result.json as JsonText) : new Failure(errorType, result.failure);
}
