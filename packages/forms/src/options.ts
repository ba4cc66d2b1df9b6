/** The options of selects, radio groups, checklists and tag lists. */
import { FeelContext, type FeelValue, isList } from '@grevy/feel';
import type { FormBudget } from './form-budget.js';
import { PLACEHOLDER } from './form-json.js';
import { contentKey, isEmpty, itemsOf, Masked } from './form-values.js';

export interface Option {
  readonly value: FeelValue;
  /** The option's label, or undefined if the value itself is shown. */
  readonly label: string | undefined;
}

/** A field's options, keyed by the `contentKey` of their values. */
export type Options = ReadonlyMap<string, Option>;

/**
 * Reads a list of options. Each is a scalar or an object with a `value`; if that value is an object, a label is required.
 * @returns undefined if the options need a masked value
 */
export function readOptions(source: FeelValue, budget: FormBudget): Options | undefined {
  if (source instanceof Masked) return undefined;
  const options = new Map<string, Option>();
  for (const option of itemsOf(source) ?? []) {
    budget.spend('copiedValue');
    const [value = null, written] =
      option instanceof FeelContext ? [option.get('value'), option.get('label')] : [option];
    if (value instanceof Masked) return undefined;
    const text = written instanceof Masked ? PLACEHOLDER : written;
    const label = typeof text === 'string' && text !== '' ? text : undefined;
    const isOffered =
      value instanceof FeelContext
        ? value.size > 0 && label !== undefined
        : !isEmpty(value) && !isList(value);
    if (isOffered) options.set(contentKey(value, budget), { value, label });
  }
  return options;
}
