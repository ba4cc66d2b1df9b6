/** How the term `contains:` compares words with values. The read model searches by this rule, and the monitor marks by it. */
import { folded } from './case-search.js';

/** A phrase in double quotes, or else anything up to the next space or comma. */
const WORD = /"((?:[^"\\]|\\.)+)"(?![^\s,])|[^\s,]+/g;

/** Capitals whose accent Unicode does not separate, and the typographic quotes that phones type. */
const PLAIN_FORMS: Readonly<Record<string, string>> = {
  ...{ Ø: 'O', Ł: 'L', Đ: 'D', Ħ: 'H', Æ: 'AE', Œ: 'OE' },
  ...{ '‘': "'", '’': "'", '“': '"', '”': '"', '„': '"' },
};
const HAS_PLAIN_FORM = new RegExp(`[${Object.keys(PLAIN_FORMS).join('')}]`, 'g');

/** The results for single letters, which are the usual case in Latin scripts. */
const plainLetters = new Map<string, string>();

/** The text without differences of letter case and accents. */
export function comparableText(text: string): string {
  // Normalizing the ASCII parts too would take several times as long.
  return text.replace(/[^ -~][^!-~]*/g, plainForm).toUpperCase();
}

function plainForm(text: string): string {
  const plain =
    plainLetters.get(text) ??
    folded(text).replace(HAS_PLAIN_FORM, (character) => PLAIN_FORMS[character] ?? character);
  if (text.length === 1) plainLetters.set(text, plain);
  return plain;
}

/** The distinct words and phrases of a search, as comparable texts. */
export function wordsIn(text: string): readonly string[] {
  const words = [...text.replace(/[“”„]/g, '"').matchAll(WORD)].map(([word, phrase]) =>
    comparableText(phrase?.replace(/\\(["\\])/g, '$1') ?? word).trim(),
  );
  return [...new Set(words)].filter((word) => word !== '');
}

/** Where a text first has one of the results of `wordsIn`. Its comparable form may be longer or shorter than the text itself. */
export function spanOfWord(text: string, word: string): readonly [from: number, until: number] | undefined {
  const at = comparableText(text).indexOf(word);
  if (at < 0) return undefined;
  /** The length of the longest beginning of the text whose comparable form has at most so many characters. */
  const offsetOf = (length: number) => {
    let [low, high] = [0, text.length];
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      if (comparableText(text.slice(0, middle)).length <= length) low = middle;
      else high = middle - 1;
    }
    return low;
  };
  return [offsetOf(at), offsetOf(at + word.length)];
}
