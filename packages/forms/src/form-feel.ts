/** Evaluates the expressions in a form's properties, in the FEEL dialect of form-js and with a limit on the work done. */
import {
  compile,
  deeper,
  type Evaluation,
  FeelContext,
  type FeelRuntime,
  type FeelValue,
  isList,
  type Lookup,
  MapContext,
} from '@grevy/feel';
import { compileFormExpression, compileFormUnaryTests, formValueToJson } from '@grevy/feel/forms';
import type { FormBudget } from './form-budget.js';
import { readValue } from './form-json.js';
import { Masked, UNKNOWN } from './form-values.js';
import { GuardedContext, guardedLookup, MaskedRead } from './masked-reads.js';
import { javaPatternOf, textForPattern } from './patterns.js';

export function isExpression(property: unknown): property is `=${string}` {
  return typeof property === 'string' && property.startsWith('=');
}

export class FormFeel {
  /** Whether an expression reads the clock, so that its result may differ in another time zone. */
  readsClock = false;

  readonly #expression = memoized((text: string) => compileFormExpression(this.#source(text)));
  readonly #rule = memoized(compile);
  readonly #tests = memoized((text: string) => compileFormUnaryTests(this.#source(text)));
  readonly #pattern = memoized((pattern: string) => javaPatternOf(pattern, this.budget));
  /** Converts a property to a FEEL value literally, without evaluating it as an expression. */
  readonly constant: (property: unknown) => FeelValue = memoized((property) =>
    readValue(JSON.stringify(property ?? null), this.budget),
  );

  constructor(
    readonly budget: FormBudget,
    public nowMs: number,
    private readonly zone: string,
  ) {}

  /**
   * Evaluates a property to a value that a variable could store. Returns null if the expression fails, and `UNKNOWN` if it needs
   * a masked value.
   */
  evaluate(property: unknown, lookup: Lookup, runtime?: Partial<FeelRuntime>): FeelValue {
    if (!isExpression(property)) return this.constant(property);
    const compiled = this.#expression(property);
    if (!compiled.ok) return null;
    return this.#resultOf(() =>
      compiled.expression.evaluate(guardedLookup(lookup), { ...this.#runtime(property), ...runtime }),
    );
  }

  /**
   * Evaluates a field's "hide if" or "read-only" condition. A condition that yields no boolean is evaluated as FEEL unary tests
   * against the input null. So a condition that yields null is met.
   * @returns undefined if the condition needs a masked value
   */
  isMet(condition: unknown, lookup: Lookup): boolean | undefined {
    if (!isExpression(condition) || condition.trim() === '=') return false;
    let value = this.evaluate(condition, lookup);
    const tests = typeof value === 'boolean' ? undefined : this.#tests(condition);
    if (tests?.ok === true)
      value = this.#resultOf(() =>
        tests.expression.evaluate(guardedLookup(lookup), this.#runtime(condition), null),
      );
    return value === UNKNOWN ? undefined : value === true;
  }

  /**
   * Evaluates a formula that is built into the form validation, with the operands `a` and `b`. It uses the FEEL dialect of
   * processes instead of that of forms.
   */
  calculate(formula: string, a: FeelValue, b: FeelValue = null): FeelValue {
    const compiled = this.#rule(formula);
    if (!compiled.ok) throw new SyntaxError(compiled.failure.message);
    this.readsClock ||= formula.includes('today');
    const operands: Lookup = (name) => (name === 'a' ? a : name === 'b' ? b : undefined);
    return this.#resultOf(() => compiled.expression.evaluate(operands, this.#runtime(formula)));
  }

  test(formula: string, a: FeelValue, b: FeelValue): boolean {
    return this.calculate(formula, a, b) === true;
  }

  /** Tests a text against a pattern. Returns false if matching takes too long, and undefined if the pattern is invalid. */
  matches(text: string, pattern: string): boolean | undefined {
    const translated = this.#pattern(pattern);
    return translated === null
      ? undefined
      : this.test('matches(a, b)', textForPattern(text, this.budget), translated);
  }

  namesIn(property: unknown): readonly string[] {
    const compiled = isExpression(property) ? this.#expression(property) : undefined;
    return compiled?.ok === true ? compiled.expression.freeNames : [];
  }

  #source(text: string): string {
    this.budget.spend('field', text.length);
    this.readsClock ||= /\b(?:now|today)\b/.test(text);
    return text.slice(1);
  }

  /** Creates the runtime for one expression. It lacks the engine's own functions, such as `started by`. */
  #runtime(text: string): FeelRuntime {
    const { nowMs, zone, budget } = this;
    budget.spend('character', text.length);
    return { nowMs, zone, budget, random: () => 0.5 };
  }

  #resultOf(evaluate: () => Evaluation): FeelValue {
    try {
      const evaluation = evaluate();
      // This throws if the evaluation has spent the budget, so that a spent budget is not mistaken for a null result.
      this.budget.spend('field');
      return evaluation.ok ? this.#stored(evaluation.value, 0) : null;
    } catch (error) {
      if (error instanceof MaskedRead) return UNKNOWN;
      throw error;
    }
  }

  /**
   * Converts a FEEL result to the value that it would have after being stored in a variable. Masked values inside the result stay
   * masked.
   */
  #stored(value: FeelValue, depth: number): FeelValue {
    const { budget } = this;
    budget.spend('copiedValue');
    if (value === UNKNOWN) throw new MaskedRead();
    if (value === null || typeof value !== 'object' || value instanceof Masked) return value;
    const store = (part: FeelValue): FeelValue => this.#stored(part, deeper(depth));
    if (isList(value)) return value.map(store);
    if (value instanceof FeelContext) {
      const entries = (value instanceof GuardedContext ? value.unguarded : value).entries();
      return new MapContext(new Map([...entries].map(([name, part]) => [name, store(part)])), 'itself');
    }
    const written = formValueToJson(value, { budget });
    return readValue(written.ok ? written.json : 'null', budget);
  }
}

export function memoized<Key, Result>(compute: (key: Key) => Result): (key: Key) => Result {
  const known = new Map<Key, { readonly result: Result }>();
  return (key) => {
    const entry = known.get(key) ?? { result: compute(key) };
    known.set(key, entry);
    return entry.result;
  };
}
