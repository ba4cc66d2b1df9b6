/**
 * A newer server may send a kind of event, a state or a problem that this release does not know. The command line and the pages
 * then show its name in plain words, instead of failing or calling it something else.
 */

/**
 * Formats an unknown kind in the `default` branch of a `switch`. The parameter has the type `never`, so the compiler still
 * demands a case for every kind of this release.
 * @param unknown a kind, or an object that has a kind
 */
export function formatUnknownKind(unknown: never): string {
  const value = unknown as string | { readonly kind: string };
  return plainName(typeof value === 'string' ? value : value.kind);
}

/**
 * Returns the table's entry for a kind. For a kind that this release does not know, it returns the fallback for the kind's
 * readable name.
 */
export function entryOf<Kind extends string, Entry>(
  table: Readonly<Record<Kind, Entry>>,
  kind: Kind,
  fallback: (name: string) => NoInfer<Entry>,
): Entry {
  return Object.hasOwn(table, kind) ? table[kind] : fallback(plainName(kind));
}

/** Like `entryOf`, but for a table of labels. */
export function labelOf<Kind extends string>(table: Readonly<Record<Kind, string>>, kind: Kind): string {
  return entryOf(table, kind, (name) => name);
}

function plainName(kind: string): string {
  return kind.toLowerCase().replace(/[_-]/g, ' ');
}
