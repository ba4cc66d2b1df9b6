/** A word of a command that people copy, in quotes unless a POSIX shell takes it as it is. */
export function shellWord(text: string): string {
  return /^[\w.,:@%+=/-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}
