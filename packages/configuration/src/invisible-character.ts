/**
 * Detects invisible characters. They come with text that is pasted from a web page or a document, and make a wrong value look
 * right.
 */

const INVISIBLE = /(?![ \t\r\n])[\p{Z}\p{C}\p{Default_Ignorable_Code_Point}]/u;
/**
 * Matches the white space and invisible marks that can be trimmed from a text. Other invisible characters are kept, because they
 * are parts of emoji.
 */
const EDGE = String.raw`[\s\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u206f]+`;
const EDGES = new RegExp(`^${EDGE}|${EDGE}$`, 'g');

/** Returns the code of the first invisible character in a text, such as `U+00A0`. */
export function invisibleCharacter(text: string): string | undefined {
  const code = INVISIBLE.exec(text)?.[0].codePointAt(0);
  return code === undefined ? undefined : `U+${code.toString(16).toUpperCase().padStart(4, '0')}`;
}

/** Trims white space and invisible characters from both ends of a text. */
export function withoutInvisibleEdges(text: string): string {
  return text.replace(EDGES, '');
}
