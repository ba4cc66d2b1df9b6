/** Upper and lower case of single characters, as the flags `i` and `u` of a pattern compare them. */

export function isAsciiLetter(codePoint: number): boolean {
  const lower = codePoint | 0x20;
  return lower >= 0x61 && lower <= 0x7a && codePoint < 0x80;
}

export function asciiLower(codePoint: number): number {
  return codePoint >= 0x41 && codePoint <= 0x5a ? codePoint + 0x20 : codePoint;
}

export function asciiUpper(codePoint: number): number {
  return codePoint >= 0x61 && codePoint <= 0x7a ? codePoint - 0x20 : codePoint;
}

/** Returns the case folding of a code point, which is the same for characters that differ only in case. */
export function unicodeFold(codePoint: number): number {
  return unicodeLower(unicodeUpper(codePoint));
}

export function unicodeUpper(codePoint: number): number {
  return singleCodePoint(String.fromCodePoint(codePoint).toUpperCase()) ?? codePoint;
}

export function unicodeLower(codePoint: number): number {
  // U+0130 is the only character whose simple lower-case mapping differs from its full mapping.
  if (codePoint === 0x130) return 0x69;
  return singleCodePoint(String.fromCodePoint(codePoint).toLowerCase()) ?? codePoint;
}

/**
 * Returns the only code point of a text, or undefined if it has several, as the upper case `SS` of `ß` does. The callers leave
 * such a character unchanged.
 */
function singleCodePoint(text: string): number | undefined {
  const codePoint = text.codePointAt(0);
  return codePoint !== undefined && text.length === (codePoint > 0xffff ? 2 : 1) ? codePoint : undefined;
}
