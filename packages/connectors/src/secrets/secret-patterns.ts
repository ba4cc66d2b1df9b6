/** Patterns that find a secret in a text, also where a target has encoded it (spec 34 §8). */
import { ConnectorInputError } from '../errors.js';
import { MAX_CACHED_SECRET_PATTERNS, MAX_CREDENTIAL_CHARACTERS, MIN_UNIQUE_CHARACTERS } from '../limits.js';
import { RecentCache } from '../recent-cache.js';

export const MASK = '***';

/** Of a longer form, this much is searched for at a time; V8 refuses very large patterns. */
const PATTERN_CHARACTERS = 256;
const WORD_CHARACTER = '[A-Za-z\\d\\u00c0-\\u024f]';
/** An escape such as `%20` or `\n` ends in a letter or a digit, but separates words. */
const WORD_START = `(?:(?<!${WORD_CHARACTER})|(?<=%(?:25)?[\\dA-Fa-f]{2}|\\\\[nrt]|\\\\u[\\dA-Fa-f]{4}))`;

const PATTERNS = new RecentCache<string, readonly RegExp[]>(MAX_CACHED_SECRET_PATTERNS);

/** For a credential from a response or a variable. @throws ConnectorInputError if it is too long to be masked */
export function checkCredentialLength(subject: string, credential: string): void {
  if (credential.length <= MAX_CREDENTIAL_CHARACTERS) return;
  throw new ConnectorInputError(
    `${subject} has more than ${MAX_CREDENTIAL_CHARACTERS} characters (MAX_CREDENTIAL_CHARACTERS).`,
  );
}

/** @param extent `words` leaves a short form alone where it is a part of a longer word, or of longer base64 */
export function patternsOf(secret: string, extent: 'anywhere' | 'words'): readonly RegExp[] {
  return PATTERNS.get(`${extent} ${secret}`, () =>
    formsOf(secret).flatMap((characters) =>
      extent === 'words' && characters.length < MIN_UNIQUE_CHARACTERS
        ? new RegExp(`${WORD_START}${characters.join('')}(?!${WORD_CHARACTER})`, 'g')
        : piecesOf(characters),
    ),
  );
}

/** The secret itself, and its base64. */
function formsOf(secret: string): readonly (readonly string[])[] {
  const bytes = Buffer.from(secret);
  return [
    Array.from(secret, spellingsOf),
    // Node reads the bytes of a header as Latin-1.
    ...(bytes.length === secret.length ? [] : [Array.from(bytes.toString('latin1'), spellingsOf)]),
    ...base64FormsOf(bytes).map((form) => Array.from(form, base64SpellingsOf)),
  ];
}

/** Equal pieces, so that none is short enough to occur by chance. */
function piecesOf(characters: readonly string[]): readonly RegExp[] {
  const length = Math.ceil(characters.length / Math.ceil(characters.length / PATTERN_CHARACTERS));
  const pieces: RegExp[] = [];
  for (let start = 0; start < characters.length; start += length) {
    pieces.push(new RegExp(characters.slice(start, start + length).join(''), 'g'));
  }
  return pieces;
}

/** On its own, and at each of the three offsets inside a longer text, less the characters that its neighbours share. */
function base64FormsOf(bytes: Buffer): readonly string[] {
  const inside = [0, 1, 2].map((offset) =>
    Buffer.concat([Buffer.alloc(offset), bytes])
      .toString('base64')
      .slice(Math.ceil((offset * 8) / 6), Math.floor(((offset + bytes.length) * 8) / 6)),
  );
  return [...new Set([bytes.toString('base64'), ...inside])];
}

function base64SpellingsOf(character: string): string {
  const urlSafe = { '+': '-', '/': '_' }[character];
  return urlSafe === undefined ? spellingsOf(character) : `(?:${spellingsOf(character)}|${urlSafe})`;
}

/** Encoders disagree about which characters they escape, so each may be plain, URL-encoded, or escaped for JSON or HTML. */
function spellingsOf(character: string): string {
  const percent = [...Buffer.from(character)].map((byte) => `%(?:25)?${hexPattern(byte, 2)}`).join('');
  if (/[a-z\d]/i.test(character)) return `(?:${character}|${percent})`;
  const unicode = character.split('').map((unit) => `\\\\u${hexPattern(unit.charCodeAt(0), 4)}`);
  const short = character === '/' ? '\\/' : character === ' ' ? '+' : JSON.stringify(character).slice(1, -1);
  const literals = [...new Set([short, character])].map((each) =>
    each.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'),
  );
  return `(?:${[percent, unicode.join(''), entityPattern(character), ...literals].join('|')})`;
}

/** Any named entity stands for any special character, which masks no less than a table of all names would. */
function entityPattern(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  return `&(?:#0*${code}|#[xX]0*${hexPattern(code, 1)}|[A-Za-z]{2,8});`;
}

function hexPattern(code: number, digits: number): string {
  return code
    .toString(16)
    .padStart(digits, '0')
    .replace(/[a-f]/g, (letter) => `[${letter}${letter.toUpperCase()}]`);
}
