/** The options of selects, radio groups, checklists and tag lists. */
import { FeelContext, type FeelValue, isList } from '@grevy/feel';
import type { FormBudget } from './form-budget.js';
import { PLACEHOLDER } from './form-json.js';
import { contentKey, isEmpty, itemsOf, Masked } from './form-values.js';

export interface Option {
  readonly value: FeelValue;
  /** Undefined if the value itself is shown. */
  readonly label: string | undefined;
}

/** By the `contentKey` of their values. */
export type Options = ReadonlyMap<string, Option>;

/**
 * An option is a scalar, or has a `value`; an object needs a label too.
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
