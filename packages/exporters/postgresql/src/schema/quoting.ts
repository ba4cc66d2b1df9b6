/** Puts names and strings into SQL text. */

export function quoteName(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

/** With `E`, the meaning of a backslash does not depend on the server's `standard_conforming_strings`. */
export function quoteString(text: string): string {
  const quoted = `'${text.replaceAll("'", "''")}'`;
  return text.includes('\\') ? `E${quoted.replaceAll('\\', '\\\\')}` : quoted;
}
