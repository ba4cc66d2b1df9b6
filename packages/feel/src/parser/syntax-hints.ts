/** Explains the syntax errors that come from the habits of other languages, and from unfinished expressions. */
import { MAX_HINTED_LENGTH } from '../limits.js';

export interface SyntaxHint {
  readonly position: number;
  readonly advice: string;
}

type Habit = readonly [pattern: RegExp, advice: string];

/**
 * Matches strings, names in backticks and comments, which may contain any text. The group is empty for an unterminated string.
 */
const QUOTED = /"(?:[^"\\]|\\[^])*("?)|`[^`]*`|\/\/.*|\/\*[^]*?(?:\*\/|$)/g;

const HABITS: readonly Habit[] = [
  [/[$#]\{|\{\{/g, "FEEL has no placeholders. Write the expression without '${…}' or '{{…}}'."],
  [/!==|<>/g, "Write '!=' to test for inequality."],
  [/==/g, "Write a single '=' to test for equality."],
  [/=>|=<|[≤≥≠]/g, "The comparisons are '<=', '>=' and '!=', and a function is written 'function(x) x + 1'."],
  [/&/g, "Write 'and' to join conditions, and '+' to join strings."],
  [/\|/g, "Write 'or' to join conditions."],
  [/!(?!=)|\bnot +(?=[\p{L}_])/gu, "Write 'not(…)', with parentheses, to negate a condition."],
  [/['‘’‚“”„«»]/g, 'Write strings in straight double quotes, as in "text".'],
  [/\b(?:AND|OR|NOT|IF|THEN|ELSE|IN|And|Or|If|Then|Else)\b/g, 'Write keywords in lower case.'],
  [/\?\?/g, "Write 'get or else(value, default)' for a default value."],
  [/(?<=[\w)\]])\?\./g, "Write '.' instead of '?.', because a field of null is null."],
  [
    /(?<!\b(?:and|or|if|then|else) ?)(?<=[\w)\]"] ?)\?/g,
    "Write 'if … then … else …' instead of '… ? … : …'.",
  ],
  [/%/g, "Write 'modulo(a, b)' for a remainder, and a percentage as a number such as 0.05."],
  [/\bis (?:not )?null\b/gi, "Write '= null' or '!= null'."],
  [/;/g, 'FEEL has no semicolons. Separate arguments and items with commas.'],
];

/** The common mistakes that are recognized only at the position where the parser stopped. */
const AT_FAILURE: readonly Habit[] = [
  [/^\s*=/y, "Remove this '=', which is not part of the expression."],
  [/\^/y, "Write '**' for a power."],
  [/(?<=^\s*if\b\s*)(?![^]*\belse\b)/y, "An 'if' needs both 'then' and 'else'."],
  [/(?:[-+*/=<>.,]|[<>!]=|and|or)\s*$/y, 'The expression ends too early.'],
  [
    /(?<=^\s*(?!(?:if|for|some|every) )\p{L}+ +)[\p{L}\p{N} ]+$/uy,
    'Write a string in double quotes, and a name with spaces in back-ticks.',
  ],
];

const IN_UNARY_TESTS: readonly Habit[] = [
  [/^\s*(?:!=|<>)/y, "Write 'not(value)' to match every other value."],
  [/^\s*==?(?![<>])/y, "Write the value without '=' to match it."],
  [/^\s*\*\s*$/y, "Write '-' to match every value."],
  [/(?:and|&&)\s*[<>]|\.\./y, 'Write a range in brackets, such as [1..10].'],
];

/**
 * Returns advice for a syntax error, or undefined if it is not a known mistake.
 * @param position where the parser has stopped, which after backtracking is at or before the cause
 */
export function syntaxHint(text: string, position: number, isUnaryTests: boolean): SyntaxHint | undefined {
  if (text.length > MAX_HINTED_LENGTH) return undefined;
  if (text.trim() === '' || text === '-') return { position, advice: 'Write null for no value.' };
  let openString: SyntaxHint | undefined;
  const code = text.replace(QUOTED, (quoted, end: string | undefined, at: number) => {
    if (end === '') openString = { position: at, advice: 'This string has no closing double quote.' };
    return (quoted.startsWith('/') ? ' ' : '"').repeat(quoted.length);
  });
  // In mistakes such as `${x}`, `not x` and `IF x`, the parser reads the first token as a variable, and fails only after it. So
  // the search for a known mistake starts before that token.
  const from = position - (/(?:\$|\b(?:not|NOT|IF|If) )$/.exec(code.slice(0, position))?.[0].length ?? 0);
  return (
    firstOf(isUnaryTests ? IN_UNARY_TESTS : [], code, position) ??
    firstOf(HABITS, code, from) ??
    openString ??
    firstOf(AT_FAILURE, code, position) ??
    openBracket(code)
  );
}

function firstOf(habits: readonly Habit[], code: string, from: number): SyntaxHint | undefined {
  const hints = habits.flatMap(([pattern, advice]) => {
    pattern.lastIndex = from;
    const match = pattern.exec(code);
    return match === null ? [] : { position: match.index, advice };
  });
  return hints.sort((a, b) => a.position - b.position)[0];
}

function openBracket(code: string): SyntaxHint | undefined {
  // The brackets of a range such as `[1..5[` need not pair up.
  if (code.includes('..')) return undefined;
  const open: number[] = [];
  for (const { 0: bracket, index } of code.matchAll(/[()[\]{}]/g)) {
    if ('([{'.includes(bracket)) open.push(index);
    else open.pop();
  }
  const position = open.at(-1);
  return position === undefined ? undefined : { position, advice: 'This bracket is not closed.' };
}
