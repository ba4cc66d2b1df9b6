/** The FEEL syntax that form-js accepts in addition to the FEEL syntax of BPMN processes. */
import type { Node, TestNode, UnaryTests } from '../ast.js';
import { parseNumber } from '../numbers/number.js';
import { parseComparison, parseComparisonOf, parseControlFlow, parseTypeName } from '../parser/expression.js';
import { type ParseResult, read, RULES } from '../parser/grammar.js';
import { parseInvocation } from '../parser/invocation.js';
import { Parser, type Rules } from '../parser/parser.js';
import { parseTest, parseUnaryTests } from '../parser/unary-tests.js';
import { parseValue } from '../parser/value.js';

const FORM_RULES: Rules = {
  ...RULES,
  comparison: (parser) => parseFurtherComparisons(parser, parseComparison(parser)),
  value: (parser) =>
    parseControlFlowOperand(parser) ??
    parseExponentNumber(parser) ??
    parseUnicodeString(parser) ??
    parseTemporalCall(parser) ??
    parseValue(parser),
  test: (parser) => parseEqualityTest(parser) ?? parseTest(parser),
  iteratedList: (parser) => parser.expression(),
  parameter: parseTypedParameter,
  powerOperators: ['**', '^'],
};

/**
 * The FEEL keywords that forms accept as variable names. A form field may well have such a key, and these words are unambiguous
 * where a value is expected.
 */
const KEYWORDS_AS_NAMES = ['return', 'in', 'function'];

/** Reads names with spaces, such as `row.unit price`, without back-ticks. */
class FormParser extends Parser {
  override referenceName(): string | undefined {
    // Keywords must not become part of a name, or `not paid` and `a AND b` would be variables that are always null instead of
    // syntax errors.
    const spaced = this.attempt(() => {
      const name = this.nameWithSpaces();
      return /^(?:not|if) | (?:and|or) /i.test(name ?? '') ? undefined : name;
    });
    return spaced ?? this.name() ?? KEYWORDS_AS_NAMES.find((word) => this.acceptWholeWord(word));
  }

  override nameWithSpaces(): string | undefined {
    // A word operator such as `between` ends a name with spaces. The exception is a function name that ends in that word, as in
    // `days between(a, b)`.
    const functionName = this.attempt(() => {
      const name = super.nameWithSpaces();
      return name?.endsWith(' between') === true && this.text[this.position] === '(' ? name : undefined;
    });
    return functionName ?? super.nameWithSpaces(['between', 'instance']);
  }
}

/**
 * Parses a form expression. A blank text means null, because the Modeler leaves `=` in a FEEL property that was not filled in.
 */
export function readFormExpression(text: string): ParseResult<Node> {
  if (text.trim() === '') return { ok: true, node: { kind: 'literal', value: null } };
  return read(new FormParser(text, FORM_RULES), (parser) => parser.expression());
}

/** Parses the unary tests of a form. A blank text has no tests, and so never matches. */
export function readFormUnaryTests(text: string): ParseResult<UnaryTests> {
  if (text.trim() === '') return { ok: true, node: { kind: 'tests', negated: false, tests: [] } };
  const tests = read(new FormParser(text, FORM_RULES), parseUnaryTests);
  if (tests.ok) return tests;
  // A text such as `not(a) or b` begins like negated tests, but is an ordinary expression.
  const expression = readFormExpression(text);
  if (!expression.ok) return tests;
  return { ok: true, node: { kind: 'tests', negated: false, tests: [testOf(expression.node)] } };
}

function testOf(expression: Node): TestNode {
  return { kind: 'test', expression, isBooleanLiteral: false };
}

/** Skips white space and returns the text that a sticky pattern matches there, without consuming it. */
function lookAhead(parser: Parser, pattern: RegExp): string | undefined {
  parser.skipBlanks();
  pattern.lastIndex = parser.position;
  return pattern.exec(parser.text)?.[0];
}

/** Parses chained comparisons, such as `a > b = true`. */
function parseFurtherComparisons(parser: Parser, left: Node | undefined): Node | undefined {
  const longer = left && parseComparisonOf(parser, left);
  return longer === left ? left : parser.nested(() => parseFurtherComparisons(parser, longer));
}

/** Parses `if`, `for`, `some` or `every` as an operand, as in `"Parcel: " + if heavy then "freight" else "post"`. */
function parseControlFlowOperand(parser: Parser): Node | undefined {
  if (lookAhead(parser, /(?:if|for|some|every)[\s(]/y) === undefined) return undefined;
  return parser.nested(() => parseControlFlow(parser));
}

/** Parses a number with an exponent, such as `1.5e3`. */
function parseExponentNumber(parser: Parser): Node | undefined {
  const text = lookAhead(parser, /(?:\d+(?:\.\d+)?|\.\d+)[eE][+-]?\d{1,3}/y);
  const value = text !== undefined && parser.acceptHere(text) ? parseNumber(text) : undefined;
  return value === undefined ? undefined : { kind: 'literal', value };
}

/** Parses a string with JSON escapes, such as `\u20ac`. Other escapes stay unchanged, since patterns need `\d` and `\b`. */
function parseUnicodeString(parser: Parser): Node | undefined {
  const value = parser
    .quoted()
    ?.replace(/\\(?:["\\nrt]|u[\dA-Fa-f]{4})/g, (escape) => String(JSON.parse(`"${escape}"`)));
  return value === undefined ? undefined : { kind: 'literal', value };
}

/** Parses `duration("P2W")` and `@"P2W"` as calls instead of literals, because the functions of forms accept more formats. */
function parseTemporalCall(parser: Parser): Node | undefined {
  if (lookAhead(parser, /date|time|duration/y) !== undefined) return parseInvocation(parser);
  return parser.attempt((): Node | undefined => {
    const isDuration = lookAhead(parser, /@"-?P/y) !== undefined && parser.accept('@');
    const text = isDuration ? parseUnicodeString(parser) : undefined;
    return text && { kind: 'call', name: 'duration', arguments: { kind: 'positional', values: [text] } };
  });
}

/** Parses the unary tests `= 5` and `!= 5`. */
function parseEqualityTest(parser: Parser): Node | undefined {
  return parser.attempt(() => {
    const operator = (['=', '!='] as const).find((candidate) => parser.accept(candidate));
    const right = operator && parser.arithmetic();
    if (right === undefined) return undefined;
    return testOf(
      operator === '='
        ? { kind: 'list', items: [right] }
        : { kind: 'comparison', operator: '!=', left: { kind: 'input' }, right },
    );
  });
}

/** Parses a parameter with an optional type, as in `function(price: number)`. The type is ignored, as it is in form-js. */
function parseTypedParameter(parser: Parser): string | undefined {
  const name = parser.nameWithSpaces();
  if (name !== undefined) parser.attempt(() => (parser.accept(':') ? parseTypeName(parser) : undefined));
  return name;
}
