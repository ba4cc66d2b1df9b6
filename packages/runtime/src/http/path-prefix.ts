/** The optional prefix of all paths of a server, such as `/team/grevy`. */

/**
 * Returns whether the text is a valid prefix. Prefixes appear in cookies and redirects, so special characters are not allowed.
 */
export function isPathPrefix(text: string): boolean {
  return /^(\/(?!\.\.?(\/|$))[\w.~-]+)*$/.test(text);
}
