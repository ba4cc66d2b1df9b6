/** String functions. Positions count UTF-16 units from 1. The functions that use regular expressions are in pattern.ts. */
import { STEPS } from '../costs.js';
import { LimitExceeded, UnexpectedFailure } from '../failures.js';
import { MAX_STRING_LENGTH } from '../limits.js';
import { spend } from '../meter.js';
import { toPosition, type FeelNumber } from '../numbers/number.js';
import { isNumber } from '../values/value.js';
import { builtin, type Builtin } from './builtin.js';
import { uuidVersion7 } from './uuid.js';

/** Matches any character that Java does not count as white space. No-break spaces are not white space in Java. */
const NOT_BLANK = /[^\t-\r\u001c-\u0020\u1680\u2000-\u2006\u2008-\u200a\u2028\u2029\u205f\u3000]/;

const SPACE = 0x20;

export const STRING_FUNCTIONS: readonly Builtin[] = [
  builtin('substring', ['string', 'start position'], ([text, start]) =>
    typeof text === 'string' && isNumber(start) ? substring(text, start) : undefined,
  ),
  builtin('substring', ['string', 'start position', 'length'], ([text, start, length]) =>
    typeof text === 'string' && isNumber(start) && isNumber(length)
      ? substring(text, start, length)
      : undefined,
  ),
  textFunction('string length', 'string', (text) => text.length),
  textFunction('upper case', 'string', (text) => text.toUpperCase()),
  textFunction('lower case', 'string', (text) => text.toLowerCase()),
  textFunction('trim', 'string', trim),
  builtin('is blank', ['string'], ([text]) => (typeof text === 'string' ? !NOT_BLANK.test(text) : undefined)),
  builtin('uuid', [], (_, state) => uuidVersion7(state)),
  matchFunction('substring before', (text, match) => {
    const index = indexOf(text, match);
    return index > 0 ? text.slice(0, index) : '';
  }),
  matchFunction('substring after', (text, match) => {
    const index = indexOf(text, match);
    return index < 0 ? '' : text.slice(index + match.length);
  }),
  matchFunction('contains', (text, match) => indexOf(text, match) >= 0),
  matchFunction('starts with', (text, match) => standsAt(text, match, 0)),
  matchFunction('ends with', (text, match) => standsAt(text, match, text.length - match.length)),
];

function textFunction(name: string, parameter: string, apply: (text: string) => string | number): Builtin {
  return builtin(name, [parameter], ([text]) =>
    typeof text === 'string' ? bounded(apply(text)) : undefined,
  );
}

function matchFunction(name: string, apply: (text: string, match: string) => string | boolean): Builtin {
  return builtin(name, ['string', 'match'], ([text, match]) =>
    typeof text === 'string' && typeof match === 'string' ? apply(text, match) : undefined,
  );
}

/** V8 finds a string of up to this length in linear time, and a longer one in quadratic time at worst. */
const LONGEST_LINEAR_MATCH = 250;

function indexOf(text: string, match: string): number {
  const start = match.slice(0, LONGEST_LINEAR_MATCH);
  let index = text.indexOf(start);
  while (index >= 0 && !standsAt(text, match, index)) index = text.indexOf(start, index + 1);
  return index;
}

function standsAt(text: string, match: string, index: number): boolean {
  spend(match.length * STEPS.scannedCharacter);
  return text.startsWith(match, index);
}

/** Removes spaces and control characters, which are those up to U+0020, from both ends. */
function trim(text: string): string {
  let start = 0;
  let end = text.length;
  while (start < end && text.charCodeAt(start) <= SPACE) start++;
  while (start < end && text.charCodeAt(end - 1) <= SPACE) end--;
  return text.slice(start, end);
}

function bounded(result: string | number): string | number {
  if (typeof result === 'number' || result.length <= MAX_STRING_LENGTH) return result;
  throw new LimitExceeded(`A text would be longer than ${MAX_STRING_LENGTH} characters`);
}

/** Returns a substring. A negative `start` counts from the end, and a start outside the text fails the expression. */
function substring(text: string, start: FeelNumber, length?: FeelNumber): string {
  const position = toPosition(start);
  const from = position > 0 ? position - 1 : text.length + position;
  const to = length === undefined ? text.length : Math.min(from + toPosition(length), text.length);
  if (from >= 0 && to >= from) return text.slice(from, to);
  throw new UnexpectedFailure(
    'java.lang.StringIndexOutOfBoundsException',
    `begin ${from}, end ${to}, length ${text.length}`,
  );
}
