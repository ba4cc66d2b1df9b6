/**
 * The parser state that all grammar rules share: the scanner, the table of mutually recursive rules, and the limits.
 *
 * The grammar uses ordered choice: a rule that does not match returns undefined, and the next rule is tried from the same
 * position. `remember` memoizes results by position, so parsing time stays linear in the length of the text.
 */
import type { Node } from '../ast.js';
import { LimitExceeded } from '../failures.js';
import { MAX_NESTING_DEPTH } from '../limits.js';
import { Scanner } from './scanner.js';

/** The grammar rules that are called recursively, or that the dialect of forms replaces. grammar.ts supplies them. */
export interface Rules {
  /** Parses any expression. */
  readonly expression: (parser: Parser) => Node | undefined;
  /** Parses sums and the operators that bind tighter than sums. */
  readonly arithmetic: (parser: Parser) => Node | undefined;
  /** Parses a value followed by paths and filters. */
  readonly chain: (parser: Parser) => Node | undefined;
  /** Parses one unary test. */
  readonly test: (parser: Parser) => Node | undefined;
  /** Parses a range, such as `[a..b]` or `(a..b)`. */
  readonly range: (parser: Parser) => Node | undefined;
  /** Parses an operand of `and`. */
  readonly comparison: (parser: Parser) => Node | undefined;
  /** Parses a basic value, without the paths and filters that may follow it. */
  readonly value: (parser: Parser) => Node | undefined;
  /** Parses the list after the `in` of a loop. */
  readonly iteratedList: (parser: Parser) => Node | undefined;
  /** Parses a parameter in a function definition. */
  readonly parameter: (parser: Parser) => string | undefined;
  readonly powerOperators: readonly string[];
}

type Remembered = { readonly node: Node | undefined; readonly end: number };

export class Parser extends Scanner {
  #depth = 0;
  readonly #memory = {
    expression: new Map<number, Remembered>(),
    arithmetic: new Map<number, Remembered>(),
  };

  constructor(
    text: string,
    readonly rules: Rules,
    /** If given, the parser stores the source text of each context entry's value in this map. */
    readonly entryTexts?: Map<Node, string>,
  ) {
    super(text);
  }

  expression(): Node | undefined {
    return this.nested(() => this.#remember('expression', this.rules.expression));
  }

  /** Runs a nested rule and enforces the depth limit. All recursion of the grammar goes through this method. */
  nested(rule: () => Node | undefined): Node | undefined {
    if (++this.#depth > MAX_NESTING_DEPTH) {
      throw new LimitExceeded(`The expression is nested more than ${MAX_NESTING_DEPTH} levels deep`);
    }
    const node = rule();
    this.#depth--;
    return node;
  }

  arithmetic(): Node | undefined {
    return this.#remember('arithmetic', this.rules.arithmetic);
  }

  chain(): Node | undefined {
    return this.rules.chain(this);
  }

  test(): Node | undefined {
    return this.rules.test(this);
  }

  range(): Node | undefined {
    return this.rules.range(this);
  }

  #remember(
    rule: 'expression' | 'arithmetic',
    parse: (parser: Parser) => Node | undefined,
  ): Node | undefined {
    const start = this.position;
    const known = this.#memory[rule].get(start);
    if (known !== undefined) {
      this.position = known.end;
      return known.node;
    }
    const node = parse(this);
    if (node === undefined) this.position = start;
    this.#memory[rule].set(start, { node, end: this.position });
    return node;
  }

  /** Parses one or more comma-separated items. A trailing comma is not consumed. */
  separated<T>(item: () => T | undefined): T[] | undefined {
    const first = item();
    if (first === undefined) return undefined;
    const items = [first];
    for (;;) {
      const beforeComma = this.position;
      const next = this.accept(',') ? item() : undefined;
      if (next === undefined) {
        this.position = beforeComma;
        return items;
      }
      items.push(next);
    }
  }

  /** Tries a rule and goes back to the start if it does not match. */
  attempt<T>(rule: () => T | undefined): T | undefined {
    const start = this.position;
    const result = rule();
    if (result === undefined) this.position = start;
    return result;
  }
}
