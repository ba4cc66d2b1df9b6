/** Translates the values of `@grevy/forms` for form-js, and back. */
import { FeelContext, type FeelValue, isList } from '@grevy/feel';
import { contentKey, type FilledField, itemsOf, readValue, writeValue } from '@grevy/forms';
import { parseExactly } from '../server/json-text.js';
import { formValueOf, variableJsonOf } from './form-values.js';

/** The form is drawn at each keystroke, and most variables have not changed. */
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

/** form-js gets the key of each option instead of its value, so that long numbers and masked properties come back unchanged. */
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
