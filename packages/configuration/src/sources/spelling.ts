/** Compares names across all spellings: nested or dotted, with dashes, underscores, brackets, and in any case. */

/**
 * Returns a name without its separators, so that `CAMUNDA_SECURITY_MULTI_TENANCY` equals `camunda.security.multiTenancy`. An
 * environment variable does not show which of its underscores stand for dots.
 */
export function flatName(name: string | readonly string[]): string {
  return [name]
    .flat()
    .join('')
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]/gu, '')
    .replace(/^zeebegateway/, 'zeebebrokergateway');
}

/** Whether a flat name is one of these names, or lies below one. */
export function startsWithAny(flat: string, names: readonly string[]): boolean {
  return names.some((name) => flat.startsWith(flatName(name)));
}

/** Splits a dotted name into its segments. An index in brackets is a segment too, so `users[0].name` equals `users.0.name`. */
export function namesOf(dotted: string): readonly string[] {
  return dotted.replaceAll(/\[(\d+)\]/g, '.$1').split('.');
}
