/** Quotes a word of a command that users copy, unless a POSIX shell would read the word literally. */
export function shellWord(text: string): string {
  return /^[\w.,:@%+=/-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}
