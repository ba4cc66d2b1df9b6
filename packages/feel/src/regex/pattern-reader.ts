/**
 * Reads a pattern by code point. Quoted sections (`\Q…\E`) are first replaced by escapes. White space and comments are skipped
 * while `comments` is set.
 */
import { PatternSyntaxError } from './regex-error.js';

export const END = -1;

export class PatternReader {
  /** Position in UTF-16 units. */
  position = 0;
  /** Whether the flag `x` is on, so that white space and comments are skipped. */
  comments = false;
  readonly #text: string;

  constructor(private readonly pattern: string) {
    this.#text = replaceQuotes(pattern);
  }

  /**
   * Returns the current character without consuming it, or `END`. In comments mode, white space and comments are skipped first.
   */
  peek(): number {
    if (this.comments) this.#skipBlanksAndComments();
    return this.peekAsIs();
  }

  peekAsIs(): number {
    return this.#text.codePointAt(this.position) ?? END;
  }

  take(): number {
    const codePoint = this.peek();
    this.#advance(codePoint);
    return codePoint;
  }

  takeAsIs(): number {
    const codePoint = this.peekAsIs();
    this.#advance(codePoint);
    return codePoint;
  }

  /** Consumes `expected` if the text continues with it, and returns whether it did. */
  takes(expected: string): boolean {
    this.peek();
    if (!this.#text.startsWith(expected, this.position)) return false;
    this.position += expected.length;
    return true;
  }

  /** Returns the UTF-16 unit at `offset` units after the current character, or '' past the end. */
  charAfter(offset: number): string {
    return this.#text.charAt(this.position + offset);
  }

  /** Consumes and returns the text that the sticky expression matches here. Returns undefined if it does not match. */
  takeMatch(sticky: RegExp): string | undefined {
    sticky.lastIndex = this.position;
    const matched = sticky.exec(this.#text)?.[0];
    if (matched !== undefined) this.position += matched.length;
    return matched;
  }

  fail(description: string): never {
    throw new PatternSyntaxError(description, this.pattern, this.position);
  }

  #advance(codePoint: number): void {
    if (codePoint !== END) this.position += codePoint > 0xffff ? 2 : 1;
  }

  #skipBlanksAndComments(): void {
    this.takeMatch(/(?:[ \t-\r]+|#[^\n\r\u0085\u2028\u2029]*)*/y);
  }
}

/**
 * Replaces each quoted section `\Q…\E` with escaped characters. Letters stay unchanged, and digits become `\x3n`. A section
 * without `\E` runs to the end of the pattern.
 */
function replaceQuotes(pattern: string): string {
  if (!pattern.includes('\\Q')) return pattern;
  return pattern.replace(/\\Q([^]*?)(?:\\E|$)|\\[^]/g, (whole, quoted: string | undefined) =>
    quoted === undefined
      ? whole
      : quoted.replace(/[\0-\x7f]/g, (char) => {
          if (/[A-Za-z]/.test(char)) return char;
          return /\d/.test(char) ? `\\x3${char}` : `\\${char}`;
        }),
  );
}
