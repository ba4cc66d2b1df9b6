/**
 * Finds invisible characters that FEEL does not accept as white space. They are often pasted from a web page or a document, and
 * make an invalid expression look correct.
 */

const INVISIBLE = /(?![ \t\r\n])[\p{Z}\p{C}\p{Default_Ignorable_Code_Point}]/u;

/** The first invisible character of a text by its code, as in `U+00A0`. */
export function invisibleCharacter(text: string): string | undefined {
  const code = INVISIBLE.exec(text)?.[0].codePointAt(0);
  return code === undefined ? undefined : `U+${code.toString(16).toUpperCase().padStart(4, '0')}`;
}
