/** Checks whether a submitted value is the result of its expression field. */
import { type FeelValue, resultType } from '@grevy/feel';
import { isExpression } from './form-feel.js';
import type { FieldInstance } from './form-state.js';
import { areEqual, contentKey } from './form-values.js';

const UNREPEATABLE = /\b(?:now|uuid|random number)\s*\(/;
const TIMESTAMP = /^\d{4}-\d\d-\d\dT/;
/**
 * How far the clock is shifted for a sample evaluation: a day, an hour, a minute, a second and a millisecond, so that every part
 * of a time differs.
 */
const CLOCK_SHIFT_MS = 90_061_001;

export function isComputedValue(value: FeelValue, instance: FieldInstance): boolean {
  const { field, feel } = instance;
  const { expression } = field.properties;
  const computed = instance.evaluate(expression);
  if (areEqual(value, computed, feel.budget)) return true;
  if (!isExpression(expression) || !UNREPEATABLE.test(expression)) return false;
  // The browser evaluated the expression with a different time and different random numbers, so its result may differ. Evaluate
  // it twice more, with low and high values for both, to see how much the result can vary.
  const low = instance.evaluate(expression, { nowMs: feel.nowMs - CLOCK_SHIFT_MS, random: () => 0.001 });
  const high = instance.evaluate(expression, { nowMs: feel.nowMs + CLOCK_SHIFT_MS, random: () => 0.999 });
  const samples = new Set([low, computed, high].map((sample) => contentKey(sample, feel.budget)));
  if (samples.size < 3) return samples.has(contentKey(value, feel.budget));
  if (typeof low === 'string' && typeof high === 'string' && TIMESTAMP.test(low))
    return typeof value === 'string' && low <= value && value <= high;
  return resultType(value) === resultType(computed);
}
