/** Converts FEEL values to JSON text without going through JavaScript numbers, so all digits are kept. */
import { toJson, variableTextWithSeconds, type FeelValue } from '@grevy/feel';
import { CommandFailure } from '../terminal/failure.js';

/**
 * Converts a FEEL value to JSON text.
 * @throws CommandFailure if the value exceeds a limit
 */
export function jsonText(value: FeelValue): string {
  const result = toJson(value, { temporalText: variableTextWithSeconds });
  if (result.ok) return result.json;
  throw new CommandFailure(`The result cannot be written as JSON: ${result.failure}`);
}
