/** Node.js replaces the bytes of an argument that are not UTF-8 with U+FFFD, and offers no way to get the original bytes. */

/** Says why an argument cannot be stored as a value, or returns undefined if it has arrived intact. */
export function undecodedArgumentProblem(argument: string, option: string): string | undefined {
  return argument.includes('\ufffd')
    ? `${option} has bytes that are not UTF-8. Pass the text as UTF-8. If you do mean the character U+FFFD, write \\ufffd in JSON`
    : undefined;
}
