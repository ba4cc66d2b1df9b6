/**
 * Parses the replacement text of `replace`: `$1` and `${name}` refer to groups, and a backslash escapes the next character. A
 * reference includes further digits only while such a group exists, so `$12` may be group 1 and the digit 2.
 */
import type { Groups } from './matcher.js';
import type { Pattern } from './pattern.js';
import { ReplacementError } from './regex-error.js';

/** A parsed replacement text: a sequence of literal strings and group numbers. */
export type Replacement = readonly (string | number)[];

/**
 * Parses a replacement text.
 * @throws ReplacementError if it names an unknown group, or ends inside a reference or an escape
 */
export function parseReplacement(text: string, pattern: Pattern): Replacement {
  const parts: (string | number)[] = [];
  let literal = '';
  for (let position = 0; position < text.length;) {
    const char = text.charAt(position);
    if (char === '\\') {
      if (position + 1 === text.length) throw new ReplacementError('character to be escaped is missing');
      literal += text.charAt(position + 1);
      position += 2;
    } else if (char === '$') {
      const reference = parseReference(text, position + 1, pattern);
      parts.push(literal, reference.group);
      literal = '';
      position = reference.end;
    } else {
      literal += char;
      position++;
    }
  }
  return [...parts, literal];
}

/** Builds the replacement for one match. A group that did not take part in the match gives an empty string. */
export function expandReplacement(replacement: Replacement, groups: Groups, text: string): string {
  // V8 concatenates strings lazily, so the caller can check the result's length before its memory is allocated.
  return replacement.reduce<string>((result, part) => {
    if (typeof part === 'string') return result + part;
    const start = groups[2 * part] ?? -1;
    return start < 0 ? result : result + text.slice(start, groups[2 * part + 1]);
  }, '');
}

interface Reference {
  readonly group: number;
  /** The position just after the group reference. */
  readonly end: number;
}

function parseReference(text: string, start: number, pattern: Pattern): Reference {
  if (text.charAt(start) === '{') return parseNamedReference(text, start, pattern);
  if (!/\d/.test(text.charAt(start))) {
    throw new ReplacementError(
      start === text.length ? 'Illegal group reference: group index is missing' : 'Illegal group reference',
    );
  }
  let group = Number(text.charAt(start));
  if (group > pattern.groupCount) throw new ReplacementError(`No group ${String(group)}`);
  let end = start + 1;
  while (/\d/.test(text.charAt(end)) && group * 10 + Number(text.charAt(end)) <= pattern.groupCount) {
    group = group * 10 + Number(text.charAt(end));
    end++;
  }
  return { group, end };
}

function parseNamedReference(text: string, start: number, pattern: Pattern): Reference {
  const named = /\{([A-Za-z][A-Za-z0-9]*)\}/y;
  named.lastIndex = start;
  const name = named.exec(text)?.[1];
  if (name === undefined) {
    throw new ReplacementError("named capturing group has no name, or misses its trailing '}'");
  }
  const group = pattern.groupNumber(name);
  if (group === undefined) throw new ReplacementError(`No group with name {${name}}`);
  return { group, end: named.lastIndex };
}
