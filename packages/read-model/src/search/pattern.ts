/** Patterns of `$like`: `*` any characters, `?` one, `\` escapes. */

/** The same for SQLite's GLOB, which has no escape but sets of characters. */
export function globOf(pattern: string): string {
  return pattern.replace(/\\(.)|\[/gs, (match, escaped: string | undefined) => {
    const character = escaped ?? match;
    return '*?['.includes(character) ? `[${character}]` : character;
  });
}
