/**
 * Finds the variables that a correction affects (spec 13 §9.7). These are the edited variables, and those that mappings have
 * computed from the edited parts. The result depends only on the model and the edited paths, never on the values, which may be
 * masked.
 */
import type { Lookup } from '@grevy/feel';
import type { JsonText } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import type { Edit } from '../edited-values.js';
import { type Link, type Part, partThrough } from '../links.js';
import { parsed, parsedVariablesOf } from '../parsed-variables.js';

export interface Influence {
  readonly parts: readonly Part[];
  /** Whether the correction sets a variable from which this one was computed, but to the value that it already has. */
  readonly isRepeated: boolean;
  /**
   * Set if this variable keeps its old value, because the correction cannot be applied to it or to a variable from which it was
   * computed.
   */
  readonly stale?: { readonly isRefreshable: boolean } | undefined;
}

export interface ReachedVariable extends Influence {
  readonly scope: ElementContext;
  readonly name: string;
  /** The value before the change, or undefined if the variable did not exist. */
  readonly previous: JsonText | undefined;
  readonly value: JsonText | undefined;
  /** For a removed variable, the value of the outer variable that it has shadowed. */
  readonly uncovered?: JsonText | undefined;
  /**
   * The edits that the request makes to this variable directly. The field is undefined if the variable changes only because it is
   * computed from an edited one.
   */
  readonly edits?: readonly Edit[] | undefined;
}

/** The variables that are visible in a scope, both before and after a correction. */
export interface ChangedView {
  readonly reached: ReadonlyMap<string, ReachedVariable>;
  readonly before: Lookup;
  readonly after: Lookup;
}

export function viewWith(
  { processing, key }: ElementContext,
  reached: ReadonlyMap<string, ReachedVariable>,
  before = parsedVariablesOf(processing, key),
): ChangedView {
  const after: Lookup = (name) => {
    const variable = reached.get(name);
    if (variable === undefined) return before(name);
    const text = variable.value ?? variable.uncovered;
    return text === undefined ? undefined : parsed(processing, text);
  };
  return { reached, before, after };
}

/**
 * Returns how a correction affects a variable that is computed from other variables, or undefined if it is not affected.
 * @param links for each part of the variable, the variable that the part is computed from
 */
export function influenceOn(
  links: readonly Link[],
  reached: ReadonlyMap<string, Influence>,
): Influence | undefined {
  const parts = new Map<string, Part>();
  const sources: Influence[] = [];
  for (const link of links) {
    const source = reached.get(link.source[0]);
    const through = source?.parts.flatMap((part) => partThrough(link, part) ?? []) ?? [];
    if (source !== undefined && through.length > 0) sources.push(source);
    for (const part of through) parts.set(JSON.stringify(part), part);
  }
  if (sources.length === 0) return undefined;
  const stale = sources.flatMap((source) => source.stale ?? []);
  return {
    parts: [...parts.values()],
    isRepeated: sources.some(({ isRepeated }) => isRepeated),
    stale: stale.length === 0 ? undefined : { isRefreshable: stale.every((each) => each.isRefreshable) },
  };
}
