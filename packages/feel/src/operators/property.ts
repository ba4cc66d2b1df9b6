/**
 * Reads the path `.name` from a value: an entry of a context, a property of a temporal value, or that path from each item of a
 * list.
 */
import { BYTES, STEPS } from '../costs.js';
import type { EvaluationState } from '../evaluation.js';
import { chargeList, hold, spend } from '../meter.js';
import { fromBigInt } from '../numbers/number.js';
import { isTemporal } from '../temporal/temporal.js';
import { temporalProperty, temporalPropertyNames } from '../temporal/temporal-properties.js';
import { FeelContext, type FeelValue, isList } from '../values/value.js';
import { deeper } from '../values/depth.js';
import { FeelError } from '../values/error.js';
import { textOf } from '../values/text.js';

export function valueAtPath(value: FeelValue, name: string, state: EvaluationState, depth = 0): FeelValue {
  if (value instanceof FeelContext) {
    const entry = value.get(name);
    return entry === undefined ? missingEntry(value, name, state) : entry;
  }
  if (isList(value)) {
    spend(value.length * STEPS.node);
    chargeList(value.length);
    return value.map((item) => valueAtPath(item, name, state, deeper(depth)));
  }
  // An error as the base of the path is propagated. An error inside a list is treated as a value without properties.
  if (value instanceof FeelError && depth === 0) return value;
  if (value === null) return warnMissingEntry(name, 'The context is null', state);
  return property(value, name, state);
}

function missingEntry(context: FeelContext, name: string, state: EvaluationState): null {
  const available = context.size === 0 ? 'The context is empty' : `Available keys: ${quoted(context.keys())}`;
  return warnMissingEntry(name, available, state);
}

function warnMissingEntry(name: string, available: string, state: EvaluationState): null {
  state.warn('NO_CONTEXT_ENTRY_FOUND', `No context entry found with key '${name}'. ${available}`);
  return null;
}

function property(value: FeelValue, name: string, state: EvaluationState): FeelValue {
  spend(STEPS.temporal);
  hold(BYTES.decimal);
  const found = isTemporal(value) ? temporalProperty(value, name) : undefined;
  if (found !== undefined) return typeof found === 'bigint' ? fromBigInt(found) : found;
  const available = isTemporal(value) ? temporalPropertyNames(value) : [];
  state.warn(
    'NO_PROPERTY_FOUND',
    `No property found with name '${name}' of value '${textOf(value)}'. Available properties: ${quoted(available)}`,
  );
  return null;
}

function quoted(names: readonly string[]): string {
  spend(names.length);
  return names.map((name) => `'${name}'`).join(', ');
}
