/**
 * The one rule by which a typed word finds a text: for `contains:`, `case:`, the task list and the filters of the pages
 * (docs/reference/search.md, "Words").
 */

/** A phrase in double quotes, or else anything up to the next space or comma. */
const WORD = /"((?:[^"\\]|\\.)+)"(?![^\s,])|[^\s,]+/g;

/**
 * Matches the marks that a search ignores: accents, and the optional vowel signs of Hebrew and Arabic. The marks of Ä, Ö, Ü and Å
 * are not matched, because `PATTERNS` handles these letters.
 */
const IGNORED_MARK =
  /(?!(?<=[aou])\u0308|(?<=a)\u030a)(?=\p{Mn})[\u0300-\u036f\u05b0-\u05c7\u064b-\u065f\u0670]/giu;

/**
 * The plain replacements for capital letters that Unicode normalization does not decompose, and for the typographic quotes that
 * phones insert.
 */
const PLAIN_FORMS: Readonly<Record<string, string>> = {
  ...{ Ø: 'Ö', Ł: 'L', Đ: 'D', Ð: 'D', Ħ: 'H', Æ: 'AE', Œ: 'OE', Þ: 'TH' },
  ...{ '‘': "'", '’': "'", ʼ: "'", '“': '"', '”': '"', '„': '"' },
};
const HAS_PLAIN_FORM = new RegExp(`[${Object.keys(PLAIN_FORMS).join('')}]`, 'g');

/**
 * The pattern for each letter of a search word. The letter Ä matches both A and AE, but A and AE do not match each other. If they
 * did, a search for `michael` would find Michal. The same applies to Å, Ö and Ü.
 */
const PATTERNS: Readonly<Record<string, string>> = {
  ...{ A: '[AÄÅ]', Ä: '[AÄÅ]E?', AE: '(?:[AÄÅ]E|Ä)', Å: '[AÄÅ]A?', AA: '(?:[AÄÅ]{2}|Å)' },
  a: '[AÄÅ]',
  ...{ O: '[OÖ]', Ö: '[OÖ]E?', OE: '(?:[OÖ]E|Ö)' },
  ...{ U: '[UÜ]', Ü: '[UÜ]E?', UE: '(?:[UÜ]E|Ü)' },
};
const LETTER_OR_TRANSCRIPTION = /AA|[AOU]E|./gsu;

/**
 * Matches two or more of the letters A, Ä and Å in a row, unless they are exactly `AA` or all Ä. A search normally treats Å and
 * AA as equal, but in such a run that would make its regular expression backtrack exponentially. Each letter of the run therefore
 * matches just one A, Ä or Å.
 */
const RUN_OF_A = /(?!(?:AA|Ä+)(?![AÄÅ]))[AÄÅ]{2,}/g;

/** Matches invisible characters, such as the direction marks in a name that was copied from a chat. */
const INVISIBLE = /\p{Cf}/gu;

/** Punctuation, and the backtick that people type for an apostrophe. */
const PUNCTUATION = '[\\p{P}`]';
const PUNCTUATION_OR_SPACE = '[\\p{P}`\\s]';
const HAS_PUNCTUATION = new RegExp(PUNCTUATION, 'u');
/** A phrase with punctuation keeps its quotes, because its punctuation has to match: `"C#"` does not find every C. */
const QUOTED = /^"(.+)"$/s;
/** An empty character class, which matches nothing. */
const NO_GAP = '[]';
const TYPED_GAP = new RegExp(`${PUNCTUATION_OR_SPACE}+`, 'u');

/**
 * Matches a separator that is ignored between digits, such as the spaces in a phone number. A comma followed by a space is not
 * ignored, because it ends the number.
 */
const BETWEEN_DIGITS = `(?:(?!,\\s)${PUNCTUATION_OR_SPACE})`;

/** Caches the normalized form of single letters. In Latin scripts, most non-ASCII runs are a single letter. */
const plainLetters = new Map<string, string>();

/**
 * Normalizes a text for comparison by removing differences of letter case and most accents. Ä, Ö, Ü and Å are kept, because they
 * can also be written as two letters.
 */
function comparableText(text: string): string {
  const composed = /[\u0308\u030a]/.test(text) ? text.normalize('NFC') : text;
  // Only the non-ASCII parts are normalized, because normalizing the whole text would take several times as long.
  return composed.replace(/[^ -~][^!-~]*/g, plainForm).toUpperCase();
}

/**
 * Normalizes non-ASCII text for comparison. Upper-casing makes `ß` equal to `ss`, and `ς` to `σ`. The result is in Unicode's
 * composed form (NFC), so that a search for one Korean letter does not match every syllable that starts with it.
 */
function plainForm(text: string): string {
  const plain =
    plainLetters.get(text) ??
    text
      .normalize('NFKD')
      .replace(INVISIBLE, '')
      .replace(IGNORED_MARK, '')
      .toLowerCase()
      .toUpperCase()
      .normalize('NFC')
      .replace(HAS_PLAIN_FORM, (character) => PLAIN_FORMS[character] ?? character);
  if (text.length === 1) plainLetters.set(text, plain);
  return plain;
}

export class SearchWord {
  /** The characters that every matching ASCII text must contain in this order, ignoring case. */
  readonly characters: readonly string[];
  /**
   * Whether the word consists only of punctuation. Such a word is searched as typed, because removing its punctuation would leave
   * nothing.
   */
  readonly isPunctuation: boolean;
  readonly #pattern: RegExp;

  /**
   * Compiles the pattern that finds one word or phrase of a search.
   * @param text the normalized word, as in the `text` of a word that `wordsIn` has returned
   */
  constructor(readonly text: string) {
    const [, phrase] = QUOTED.exec(text) ?? [];
    const pieces = (phrase?.split(/\s+/) ?? text.split(TYPED_GAP)).filter((piece) => piece !== '');
    this.isPunctuation = pieces.length === 0;
    const searched = this.isPunctuation ? text : pieces.join('');
    const gap = /\p{Nd}/u.test(text) ? BETWEEN_DIGITS : PUNCTUATION;
    // Where the user has typed punctuation or a space in an ordinary word, the text may have any punctuation or spaces, or none.
    const pattern =
      phrase === undefined
        ? pieces.map((piece) => patternOfPiece(piece, gap)).join(`${PUNCTUATION_OR_SPACE}*`)
        : pieces.map((piece) => patternOfPiece(piece, NO_GAP)).join('\\s*');
    this.#pattern = new RegExp(this.isPunctuation ? escaped(text) : pattern, 'u');
    this.characters = Array.from(searched.replace(/[ÄÖÜÅ]/g, (letter) => letter.normalize('NFD').charAt(0)));
  }

  isIn(text: string): boolean {
    return this.#pattern.test(comparableText(text));
  }

  /**
   * Returns the span of the word's first occurrence in the original text, whose length may differ from that of its comparable
   * form.
   */
  spanIn(text: string): readonly [from: number, until: number] | undefined {
    const match = this.#pattern.exec(comparableText(text));
    if (match === null) return undefined;
    const lengthUpTo = (offset: number) => comparableText(text.slice(0, offset)).length;
    /**
     * Converts an offset in the normalized text to one in the original text. It returns the length of the longest prefix whose
     * normalized form has at most `length` characters.
     */
    const offsetOf = (length: number) => {
      let [low, high] = [0, text.length];
      while (low < high) {
        const middle = Math.ceil((low + high) / 2);
        if (lengthUpTo(middle) <= length) low = middle;
        else high = middle - 1;
      }
      return low;
    };
    // A letter such as ß is compared as two characters. If the match ends between them, the span includes the whole letter.
    const last = offsetOf(match.index + match[0].length - 1);
    return [offsetOf(match.index), offsetOf(lengthUpTo(last + 1))];
  }
}

/**
 * Returns the regular expression for a part of a search word that contains no space.
 * @param gap the pattern of a separator that the searched text may have between two letters
 */
function patternOfPiece(piece: string, gap: string): string {
  const letters =
    piece.replace(RUN_OF_A, (run) => 'a'.repeat(run.length)).match(LETTER_OR_TRANSCRIPTION) ?? [];
  return letters
    .map((letter) => {
      const pattern = PATTERNS[letter];
      if (pattern === undefined) return escaped(letter);
      // A pair such as `AE` may stand for Ä. It may also be two letters with a separator between them, as in the ID `1A-E2`.
      return letter.length === 2 ? `(?:${pattern}|${letter.charAt(0)}${gap}+${letter.charAt(1)})` : pattern;
    })
    .join(`${gap}*`);
}

function escaped(text: string): string {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

/** The distinct words and phrases of a search. Punctuation that stands alone counts only if there is no other word. */
export function wordsIn(search: string): readonly SearchWord[] {
  const typed = search.replace(INVISIBLE, '').replace(/[“”„]/g, '"');
  const texts = [...typed.matchAll(WORD)].map(([word, phrase]) => {
    const text = comparableText(phrase?.replace(/\\(["\\])/g, '$1') ?? word).trim();
    return phrase !== undefined && HAS_PUNCTUATION.test(text) ? `"${text}"` : text;
  });
  const words = [...new Set(texts)].filter((text) => text !== '').map((text) => new SearchWord(text));
  const proper = words.filter(({ isPunctuation }) => !isPunctuation);
  return proper.length > 0 ? proper : words;
}

/** Tests whether every word of the search is in one of the texts. A search without words finds everything. */
export function containsWords(search: string): (...texts: readonly string[]) => boolean {
  const words = wordsIn(search);
  return (...texts) => words.every((word) => texts.some((text) => word.isIn(text)));
}
