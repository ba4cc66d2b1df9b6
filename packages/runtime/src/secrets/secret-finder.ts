/** Finds a secret in a text, also where the text has encoded it (spec 34 §8). The gateway and the connectors share it. */
import { BoundedMap } from '../bounded-map.js';
import { MAX_CACHED_SECRET_PATTERNS, SECRET_PATTERN_CHARACTERS } from '../limits.js';

export interface Occurrence {
  readonly from: number;
  readonly until: number;
  /** False if the text has only the beginning of a long secret. */
  readonly isComplete: boolean;
}

const PATTERNS = new BoundedMap<string, RegExp>(MAX_CACHED_SECRET_PATTERNS);

/** Returns the places where the secret occurs in plain form, URL-encoded, or escaped for JSON or HTML. */
export function occurrencesIn(text: string, secret: string): readonly Occurrence[] {
  if (text.length < Math.min(secret.length, SECRET_PATTERN_CHARACTERS)) return [];
  // The secret is also searched for in its Latin-1 form, because that is how Node.js decodes the bytes of a header.
  const forms = new Set([secret, Buffer.from(secret).toString('latin1')]);
  return [...forms].flatMap((form) => occurrencesOfForm(text, form, spellingsOf));
}

/** Returns the places where the secret occurs in Base64, including inside a longer Base64 string. */
export function base64OccurrencesIn(text: string, secret: string): readonly Occurrence[] {
  return base64FormsOf(Buffer.from(secret)).flatMap((form) =>
    occurrencesOfForm(text, form, base64SpellingsOf),
  );
}

/**
 * Finds one form of a secret. Large patterns take seconds to compile, so only the first piece is searched for, and the other
 * pieces are compared after a match.
 */
function occurrencesOfForm(text: string, form: string, spell: Spelling): readonly Occurrence[] {
  const first = pieceAt(form, 0);
  if (first === '' || text.length < first.length) return [];
  const found: Occurrence[] = [];
  const pattern = patternOf(first, spell, 'g');
  pattern.lastIndex = 0;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    let [matched, until] = [first.length, pattern.lastIndex];
    while (matched < form.length) {
      const piece = pieceAt(form, matched);
      const end = endOfPiece(text, until, piece, spell);
      if (end === undefined) break;
      [matched, until] = [matched + piece.length, end];
    }
    found.push({ from: match.index, until, isComplete: matched === form.length });
    pattern.lastIndex = until;
  }
  return found;
}

/**
 * Returns the next piece of an encoded secret (`form`), starting at `offset`. A long secret is matched piece by piece. A piece
 * never ends inside a surrogate pair.
 */
function pieceAt(form: string, offset: number): string {
  return form.slice(offset, offset + SECRET_PATTERN_CHARACTERS).replace(/(?<=[^])[\ud800-\udbff]$/, '');
}

function endOfPiece(text: string, offset: number, piece: string, spell: Spelling): number | undefined {
  if (text.startsWith(piece, offset)) return offset + piece.length;
  const pattern = patternOf(piece, spell, 'y');
  pattern.lastIndex = offset;
  return pattern.test(text) ? pattern.lastIndex : undefined;
}

/** Returns the regular expression for all spellings of one character. */
type Spelling = (character: string) => string;

function patternOf(piece: string, spell: Spelling, flags: 'g' | 'y'): RegExp {
  const key = `${flags} ${spell === spellingsOf ? 'plain' : 'base64'} ${piece}`;
  const compile = (): RegExp =>
    new RegExp(Array.from(piece, (character) => spell(character)).join(''), flags);
  return PATTERNS.getOrInsertComputed(key, compile);
}

/**
 * Returns the Base64 strings to search for: the bytes encoded alone, and at each of the three possible alignments within longer
 * data. The aligned forms omit their edge characters, which also depend on the neighbouring bytes.
 */
function base64FormsOf(bytes: Buffer): readonly string[] {
  const inside = [0, 1, 2].map((offset) =>
    Buffer.concat([Buffer.alloc(offset), bytes])
      .toString('base64')
      .slice(Math.ceil((offset * 8) / 6), Math.floor(((offset + bytes.length) * 8) / 6)),
  );
  const alone = bytes.toString('base64');
  return [...new Set([alone, alone.replace(/=+$/, ''), ...inside])];
}

function base64SpellingsOf(character: string): string {
  const urlSafe = { '+': '-', '/': '_' }[character];
  return urlSafe === undefined ? spellingsOf(character) : `(?:${spellingsOf(character)}|${urlSafe})`;
}

/**
 * Returns a pattern that matches a character in plain form, URL-encoded, or escaped for JSON or HTML. Each character is matched
 * separately, because encoders disagree about which characters they escape.
 */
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

/**
 * Returns the pattern of a character's HTML entities. It accepts any named entity, which masks at least as much as a table of all
 * names would.
 */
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
