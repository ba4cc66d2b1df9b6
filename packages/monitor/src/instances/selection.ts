/** The instances that a batch operation applies to. */
import type { Term } from '@grevy/api/search';

export interface Selection {
  readonly filter: Readonly<Record<string, unknown>>;
  /** The same selection as `filter`, written as search terms for the equivalent `grevy` command. */
  readonly terms: readonly Term[];
  /** Called when the server has accepted an operation on the selection. */
  readonly onStarted?: (() => void) | undefined;
}

/** The ticks of a list. With `isAll`, the keys name the instances that were unticked, and otherwise those that were ticked. */
interface Ticks {
  readonly isAll: boolean;
  readonly keys: readonly string[];
}

export const NONE: Ticks = { isAll: false, keys: [] };
export const ALL: Ticks = { isAll: true, keys: [] };

export function without(all: Selection, keys: readonly string[]): Selection {
  if (keys.length === 0) return all;
  const { processInstanceKey: given, ...others } = all.filter;
  const { $notIn = [], ...condition }: { $eq?: string; $notIn?: readonly string[] } =
    typeof given === 'string' ? { $eq: given } : (given ?? {});
  const left = [...$notIn, ...keys];
  return {
    filter: { ...others, processInstanceKey: { ...condition, $notIn: left } },
    terms: [...all.terms.filter(({ name }) => name !== 'except'), { name: 'except', value: left.join(',') }],
  };
}
