/**
 * Reads the text of a FEEL expression for the parser. There is no separate tokenizer, because words need no blanks between them,
 * as in `1in[1]`. Each grammar rule tries to read the text that it expects, and backtracks if that fails.
 * Invariant: a method that finds nothing leaves `position` unchanged.
 */

const SPACE = 0x20;
const TAB = 0x09;
const CARRIAGE_RETURN = 0x0d;
const SLASH = 0x2f;
const STAR = 0x2a;
const BACKTICK = 0x60;
const DOT = 0x2e;
const QUOTE = '"';

// Java's identifier characters; outside of ASCII by Unicode category.
const IDENTIFIER_START = /^[\p{L}\p{Nl}\p{Sc}\p{Pc}]$/u;
const IDENTIFIER_PART =
  /^[\p{L}\p{Nl}\p{Sc}\p{Pc}\p{Nd}\p{Mn}\p{Mc}\p{Cf}\u0000-\u0008\u000e-\u001b\u007f-\u009f]$/u;

const RESERVED_WORDS: ReadonlySet<string> = new Set(
  'null true false function in return then else satisfies and or'.split(' '),
);

const OTHER_BLANK = /^[\u0085\u00a0\u1680\u180e\u2000-\u200b\u2028\u2029\u202f\u205f\u3000\ufeff]$/;

function isBlank(code: number): boolean {
  if (code < 0x80) return code === SPACE || (code >= TAB && code <= CARRIAGE_RETURN);
  return OTHER_BLANK.test(String.fromCharCode(code));
}

function isAsciiLetter(code: number): boolean {
  return (code >= 97 && code <= 122) || (code >= 65 && code <= 90);
}

function isDigit(code: number): boolean {
  return code >= 48 && code <= 57;
}

function startsIdentifier(code: number): boolean {
  if (code < 0x80) return isAsciiLetter(code) || code === 0x5f || code === 0x24;
  return IDENTIFIER_START.test(String.fromCharCode(code));
}

function continuesIdentifier(code: number): boolean {
  if (Number.isNaN(code)) return false;
  if (isAsciiLetter(code) || isDigit(code)) return true;
  // This is a fast path for the remaining printable ASCII characters, of which only `_` and `$` can be part of a name.
  if (code >= SPACE && code < 0x7f) return code === 0x5f || code === 0x24;
  return !isBlank(code) && IDENTIFIER_PART.test(String.fromCharCode(code));
}

export class Scanner {
  position = 0;
  /** Set when a comment has no end: nothing after it can be read. */
  #unclosedComment = false;

  constructor(readonly text: string) {}

  /** Skips blanks and comments. */
  skipBlanks(): void {
    const { text } = this;
    for (;;) {
      const code = text.charCodeAt(this.position);
      if (isBlank(code)) this.position++;
      else if (code !== SLASH || !this.#skipComment()) return;
    }
  }

  #skipComment(): boolean {
    const kind = this.text.charCodeAt(this.position + 1);
    if (kind === SLASH) {
      const end = this.text.indexOf('\n', this.position);
      this.position = end < 0 ? this.text.length : end;
      return true;
    }
    if (kind !== STAR) return false;
    const end = this.text.indexOf('*/', this.position + 2);
    if (end < 0) this.#unclosedComment = true;
    this.position = end < 0 ? this.text.length : end + 2;
    return true;
  }

  get atEnd(): boolean {
    return this.position >= this.text.length;
  }

  get hasUnclosedComment(): boolean {
    return this.#unclosedComment;
  }

  /** Returns the UTF-16 unit after the blanks without consuming it, or NaN at the end of the text. */
  peek(): number {
    this.skipBlanks();
    return this.text.charCodeAt(this.position);
  }

  /** Skips blanks, and then consumes `piece` if it comes next. Returns whether it did. */
  accept(piece: string): boolean {
    const start = this.position;
    this.skipBlanks();
    if (this.text.startsWith(piece, this.position)) {
      this.position += piece.length;
      return true;
    }
    this.position = start;
    return false;
  }

  /** Reads exactly this text, without blanks before it. */
  acceptHere(piece: string): boolean {
    if (!this.text.startsWith(piece, this.position)) return false;
    this.position += piece.length;
    return true;
  }

  /** Consumes a word unless a letter follows it. A digit may follow. */
  acceptWord(word: string): boolean {
    const start = this.position;
    if (!this.accept(word)) return false;
    const next = this.text.charCodeAt(this.position);
    if (!startsIdentifier(next)) return true;
    this.position = start;
    return false;
  }

  /** Reads a word that is not the beginning of a longer name. */
  acceptWholeWord(word: string): boolean {
    const start = this.position;
    if (this.accept(word) && !continuesIdentifier(this.text.charCodeAt(this.position))) return true;
    this.position = start;
    return false;
  }

  /** Returns whether the character at `offset` from the current position is a digit. */
  digitAt(offset: number): boolean {
    return isDigit(this.text.charCodeAt(this.position + offset));
  }

  skipDigits(): void {
    while (isDigit(this.text.charCodeAt(this.position))) this.position++;
  }

  /** Reads an identifier that is not a reserved word, without skipping blanks first. */
  #identifierHere(): string | undefined {
    const { text } = this;
    const start = this.position;
    if (!startsIdentifier(text.charCodeAt(start))) return undefined;
    let end = start + 1;
    while (end < text.length && continuesIdentifier(text.charCodeAt(end))) end++;
    const name = text.slice(start, end);
    if (RESERVED_WORDS.has(name)) return undefined;
    this.position = end;
    return name;
  }

  #backtickNameHere(): string | undefined {
    if (this.text.charCodeAt(this.position) !== BACKTICK) return undefined;
    const end = this.text.indexOf('`', this.position + 1);
    if (end <= this.position + 1) return undefined;
    const name = this.text.slice(this.position + 1, end);
    this.position = end + 1;
    return name;
  }

  /** Skips blanks and reads a name: an identifier that is not a reserved word, or any text in backticks. */
  name(): string | undefined {
    const start = this.position;
    this.skipBlanks();
    const name = this.#identifierHere() ?? this.#backtickNameHere();
    if (name === undefined) this.position = start;
    return name;
  }

  /**
   * Reads the name of a variable or an entry. The property `time offset` is the only name with a space that needs no backticks.
   */
  referenceName(): string | undefined {
    return this.acceptWord('time offset') ? 'time offset' : this.name();
  }

  /**
   * Skips blanks and reads a name that is in backticks or consists of several words. Each space between the words is significant.
   */
  nameWithSpaces(endsBefore: readonly string[] = []): string | undefined {
    const start = this.position;
    this.skipBlanks();
    const nameStart = this.position;
    if (this.#identifierHere() === undefined) {
      const quoted = this.#backtickNameHere();
      if (quoted === undefined) this.position = start;
      return quoted;
    }
    let end = this.position;
    for (;;) {
      while (this.text.charCodeAt(this.position) === SPACE) this.position++;
      const word = this.position === end ? undefined : this.#identifierHere();
      if (word === undefined || endsBefore.includes(word)) break;
      end = this.position;
    }
    this.position = end;
    return this.text.slice(nameStart, end);
  }

  /** Skips blanks and reads a quoted string. Returns its content, with escapes still undecoded. */
  quoted(): string | undefined {
    const start = this.position;
    if (!this.accept(QUOTE)) return undefined;
    const contentStart = this.position;
    const { text } = this;
    for (let index = contentStart; index < text.length; index++) {
      const character = text[index];
      if (character === '\\') index++;
      else if (character === QUOTE) {
        this.position = index + 1;
        return text.slice(contentStart, index);
      }
    }
    this.position = start;
    return undefined;
  }

  /** Reads a `.` that does not begin `..`. */
  acceptPathDot(): boolean {
    const start = this.position;
    this.skipBlanks();
    if (this.text.charCodeAt(this.position) === DOT && this.text.charCodeAt(this.position + 1) !== DOT) {
      this.position++;
      return true;
    }
    this.position = start;
    return false;
  }
}
