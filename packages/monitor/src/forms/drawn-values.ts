/** Converts values between the representations of `@grevy/forms` and form-js. */
import { FeelContext, type FeelValue, isList } from '@grevy/feel';
import { contentKey, type FilledField, itemsOf, readValue, writeValue } from '@grevy/forms';
import { parseExactly } from '../server/json-text.js';
import { formValueOf, variableJsonOf } from './form-values.js';

/** Caches converted values, because the form is redrawn at each keystroke and most variables do not change. */
const DRAWN = new WeakMap<object, unknown>();

export function drawnValueOf(value: FeelValue = null): unknown {
  if (value === null || typeof value !== 'object') return value;
  if (!DRAWN.has(value)) DRAWN.set(value, translated(value));
  return DRAWN.get(value);
}

function translated(value: FeelValue): unknown {
  if (isList(value)) return value.map((item) => drawnValueOf(item));
  if (!(value instanceof FeelContext)) return formValueOf(parseExactly(writeValue(value)));
  return Object.fromEntries([...value.entries()].map(([name, part]) => [name, drawnValueOf(part)]));
}

export function entryOf(drawn: unknown, { instance }: FilledField): FeelValue {
  return readValue(variableJsonOf(drawn), instance.feel.budget);
}

export function hasOptions({ instance }: FilledField): boolean {
  return instance.binding.type?.offeredPart !== undefined;
}

/**
 * Returns a field's options for form-js. Each option's value is replaced by a string key, so that form-js never handles the real
 * value and cannot alter its long numbers or masked properties.
 */
export function drawnOptionsOf({ instance }: FilledField): readonly object[] {
  return [...(instance.options() ?? [])].map(([key, { value, label }]) => ({
    value: key,
    label: label ?? (typeof value === 'string' ? value : writeValue(value)),
  }));
}

export function drawnChoiceOf({ visibleValue, instance }: FilledField): unknown {
  const keyOf = (value: FeelValue) => (value === null ? null : contentKey(value, instance.feel.budget));
  return itemsOf(visibleValue)?.map(keyOf) ?? keyOf(visibleValue);
}

export function choiceOf(drawn: unknown, field: FilledField): FeelValue {
  if (Array.isArray(drawn)) return drawn.map((key) => choiceOf(key, field));
  return typeof drawn === 'string' ? (field.instance.options()?.get(drawn)?.value ?? null) : null;
}
