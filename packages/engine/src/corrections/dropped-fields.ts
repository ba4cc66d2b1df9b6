/** Finds a copy that would become null only because a corrected object no longer has a field (spec 13 §9.7). */
import { contextOf, FeelContext, type FeelValue, isList, LimitExceeded, type Lookup } from '@grevy/feel';
import type { JsonText } from '@grevy/protocol';
import type { Processing } from '../kernel/processing.js';
import type { Copy } from './copies.js';
import { parsed } from './parsed-variables.js';

interface Source {
  readonly value: JsonText | undefined;
  readonly previous: JsonText | undefined;
}

/** The items of a loop share the corrected variables around it, which are merged once. */
const RESTORED = new WeakMap<Source, FeelValue>();

/**
 * The source whose dropped fields would keep the copy from becoming null. A null that the sender has written stays null in the
 * restored source, so it is never reported.
 */
export function sourceWithDroppedField(
  processing: Processing,
  copy: Copy,
  { before, after }: { readonly before: FeelValue; readonly after: FeelValue },
  corrected: ReadonlyMap<string, Source>,
  variables: Lookup,
): string | undefined {
  try {
    if (!becomesNull(before, after, before)) return undefined;
    const restored = new Map<string, FeelValue>();
    const withRestored: Lookup = (name) => restored.get(name) ?? variables(name);
    return copy.sources.find((name) => {
      const source = corrected.get(name);
      if (source?.value === undefined || source.previous === undefined) return false;
      const value =
        RESTORED.get(source) ??
        withDroppedFields(parsed(processing, source.previous), parsed(processing, source.value));
      RESTORED.set(source, value);
      restored.set(name, value);
      return becomesNull(before, after, copy.compute(withRestored) ?? null);
    });
  } catch (error) {
    // FEEL does not read beyond a certain depth.
    if (error instanceof LimitExceeded) return undefined;
    throw error;
  }
}

/** Whether `after` has null in a place where both other values have something else. */
function becomesNull(before: FeelValue, after: FeelValue, restored: FeelValue): boolean {
  if (after === null) return before !== null && restored !== null;
  if (isList(before) && isList(after) && isList(restored))
    return after.some((item, index) => becomesNull(before[index] ?? null, item, restored[index] ?? null));
  if (before instanceof FeelContext && after instanceof FeelContext && restored instanceof FeelContext)
    return [...after.entries()].some(([name, value]) =>
      becomesNull(before.get(name) ?? null, value, restored.get(name) ?? null),
    );
  return false;
}

function withDroppedFields(previous: FeelValue, value: FeelValue): FeelValue {
  // A removed row is no dropped field, and the rows behind it have other positions.
  if (isList(previous) && isList(value) && value.length >= previous.length)
    return value.map((item, index) => withDroppedFields(previous[index] ?? null, item));
  if (!(previous instanceof FeelContext && value instanceof FeelContext)) return value;
  const given = [...value.entries()].map(
    ([name, inner]) => [name, withDroppedFields(previous.get(name) ?? null, inner)] as const,
  );
  return contextOf([...previous.entries(), ...given]);
}
