/** Says in words what the regular expression of a field expects, if it is a short sequence of characters and literal texts. */
import type { CharacterKind } from '../texts/pattern-texts.js';
import { texts } from '../texts/texts.js';

/** A member of a character set in a pattern: a class of characters, such as digits, or a literal character or range. */
type Member = CharacterKind | { readonly written: string };

interface Part {
  readonly members: readonly Member[];
  readonly min: number;
  readonly max: number;
}

/**
 * The most parts that are described. A longer pattern gets a generic message, because its description would be hard to follow.
 */
const MAX_PARTS = 5;

/**
 * Matches one part of a pattern: a set, an escape or a literal character, with its quantifier. Groups, alternatives and negated
 * sets are not supported.
 */
const PART =
  /(?:\[(?!\^)((?:\\.|[^\\\]])+)\]|(\\.|[^\\^$|()[\]{}*+?]))(?:(?:([*+?])|\{(\d+)(,(\d*))?\})\??)?/gy;
const SET_MEMBER = /([^\\])-([^\\])|\\?./g;

const KINDS = new Map<string, readonly Member[]>([
  ['\\d', ['digit']],
  ['0-9', ['digit']],
  ['a-z', ['lowerCase']],
  ['A-Z', ['upperCase']],
  ['\\w', ['letter', 'digit', { written: '_' }]],
  ['\\s', ['space']],
  [' ', ['space']],
]);

export function patternMessage(pattern: string): string {
  const words = texts.form.pattern;
  const [, start, body = '', end] = /^(\^)?((?:\\.|.)*?)(\$)?$/.exec(pattern) ?? [];
  const parts = partsOf(body);
  const [first, second] = parts;
  if (first === undefined || parts.length > MAX_PARTS) return words.plain;
  const expected = parts.map(describe).join(words.then);
  if (start === undefined) return end === undefined ? words.contain(expected) : words.endWith(expected);
  if (end === undefined) return words.beginWith(expected);
  const hasAnyLength = second === undefined && first.min <= 1 && first.max === Infinity;
  return hasAnyLength ? words.only(listOf(first.members)) : words.enter(expected);
}

/** Splits a pattern into its parts. Returns an empty list if the pattern uses syntax that cannot be described. */
function partsOf(body: string): readonly Part[] {
  const matches = [...body.matchAll(PART)];
  if (matches.map(([text]) => text).join('') !== body) return [];
  const parts: Part[] = [];
  for (const [, set, single = '', sign, least, comma, most] of matches) {
    const members = membersOf(set, single);
    if (members === undefined) return [];
    const min = least === undefined ? Number(sign === undefined || sign === '+') : Number(least);
    const isOpen = sign === '*' || sign === '+' || (comma !== undefined && most === '');
    const part = { members, min, max: isOpen ? Infinity : Number(most ?? least ?? 1) };
    const joined = joinedWith(parts.at(-1), part);
    if (joined === undefined) parts.push(part);
    else parts.splice(-1, 1, joined);
  }
  return parts;
}

function membersOf(set: string | undefined, single: string): readonly Member[] | undefined {
  if (single === '.') return ['character'];
  const members: Member[] = [];
  for (const [text, from, to] of (set ?? single).matchAll(SET_MEMBER)) {
    const kinds = KINDS.get(text);
    if (kinds === undefined && /^\\\w/.test(text)) return undefined;
    members.push(...(kinds ?? [{ written: from === undefined ? text.slice(-1) : `${from}–${to}` }]));
  }
  const hasBothCases = members.includes('lowerCase') && members.includes('upperCase');
  const isCase = (member: Member) => member === 'lowerCase' || member === 'upperCase';
  return [...new Set(members.map((member) => (hasBothCases && isCase(member) ? 'letter' : member)))];
}

/** Merges two adjacent parts if possible: `D` and `E` become the literal `DE`, and `\d\d` becomes two digits. */
function joinedWith(previous: Part | undefined, next: Part): Part | undefined {
  if (previous === undefined) return undefined;
  const [before, after] = [previous, next].map((part) => (part.min === 1 ? literalOf(part) : undefined));
  if (before !== undefined && after !== undefined) return { ...next, members: [{ written: before + after }] };
  if (JSON.stringify(previous.members) !== JSON.stringify(next.members) || (before ?? after) !== undefined)
    return undefined;
  return { ...next, min: previous.min + next.min, max: previous.max + next.max };
}

function literalOf({ members: [member, other], max }: Part): string | undefined {
  const isLiteral = typeof member === 'object' && other === undefined && max === 1;
  return isLiteral && !/.–./.test(member.written) ? member.written : undefined;
}

function describe(part: Part): string {
  const words = texts.form.pattern;
  const { members, min, max } = part;
  const literal = literalOf(part);
  if (literal !== undefined) return min === 0 ? words.optional(words.quoted(literal)) : words.quoted(literal);
  const [member, other] = members;
  const kind = typeof member === 'string' && other === undefined ? member : undefined;
  const [one, many] = words.kinds[kind ?? 'character'];
  const counted = `${countOf(min, max)} ${(max === Infinity ? min : max) === 1 ? one : many}`;
  return kind === undefined ? `${counted} (${listOf(members)})` : counted;
}

function countOf(min: number, max: number): string {
  const words = texts.form.pattern;
  if (min === max) return String(min);
  if (max === Infinity) return min === 0 ? words.anyNumber : words.atLeast(min);
  return min === 0 ? words.atMost(max) : words.between(min, max);
}

function listOf(members: readonly Member[]): string {
  const words = texts.form.pattern;
  return new Intl.ListFormat(texts.language).format(
    members.map((member) =>
      typeof member === 'string' ? words.kinds[member][1] : words.quoted(member.written),
    ),
  );
}
