/**
 * Detects the placeholder of a masked value in JSON that a user has copied, because the placeholder must never be stored (ADR
 * 312).
 */

/** The string that is shown in place of a masked value, also where that value appears inside another string. */
export const PLACEHOLDER = '(hidden)';

/** The gRPC trailer of the topology response that says whether the gateway masks variables (`true` or `false`). */
export const MASKS_TRAILER = 'grevy-masks';

/** The rejection message for a request that contains the placeholder where there is no stored value to keep. */
export const PLACEHOLDER_REJECTION =
  '"(hidden)" stands for a masked value and cannot be stored. Enter the real value, or leave the variable out.';

/**
 * Whether the placeholder occurs anywhere in the JSON, even inside a longer string. Ordinary text can therefore match by chance.
 */
export function mayHaveHiddenPart(json: string): boolean {
  return json.includes(PLACEHOLDER);
}

export function hasPlaceholder(json: string): boolean {
  return json.includes('"(hidden)"') && /(?:^|[:,[])\s*"\(hidden\)"(?!\s*:)/.test(json);
}

export interface NamedScalar {
  /** The name of the variable that contains this string or number. */
  readonly variable: string;
  readonly text: string;
  /** Whether the variable, or a field on the way to the value, has a masked name. */
  readonly isMasked: boolean;
}

/** Yields every string and number inside the variables, which are given as pairs of name and JSON text. */
export function* scalarsOf(
  variables: Iterable<readonly [name: string, json: string]>,
  maskedNames: RegExp,
): Generator<NamedScalar> {
  for (const [variable, json] of variables) {
    // The traversal uses a stack instead of recursion, because values may be deeply nested.
    const open: (readonly [unknown, boolean])[] = [[JSON.parse(json), maskedNames.test(variable)]];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      const [value, isMasked] = next;
      if (typeof value === 'string' || typeof value === 'number')
        yield { variable, text: String(value), isMasked };
      else if (Array.isArray(value)) for (const item of value) open.push([item, isMasked]);
      else if (typeof value === 'object' && value !== null)
        for (const [name, item] of Object.entries(value))
          open.push([item, isMasked || maskedNames.test(name)]);
    }
  }
}
