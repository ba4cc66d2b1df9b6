/**
 * A decision table (DMN clause 8): input expressions, rules of unary tests, outputs, and a hit policy that
 * makes one result of the rules that match.
 */
import {
  contextOf,
  quotedText,
  type FeelExpression,
  type FeelUnaryTests,
  type FeelValue,
  spend,
} from '@grevy/feel';
import type { EvaluatedInput, MatchedRule } from '../evaluation/audit.js';
import { failure, success, type Failure, type Outcome } from '../evaluation/outcome.js';
import type { Scope } from '../evaluation/scope.js';
import type { HitPolicy } from '../hit-policy/hit-policy.js';
import { RuleOutput, type OutputColumn } from '../hit-policy/rule-output.js';
import type { DecisionLogic, LogicResult } from './logic.js';

export interface InputColumn {
  readonly id: string;
  readonly label: string;
  /** The name under which this input appears in the record of a decision evaluation. */
  readonly auditName: string;
  readonly expression: FeelExpression;
}

export interface Rule {
  readonly id: string;
  /**
   * The rule's test for each input column. An undefined test matches every value, and inputs beyond the end of the list are not
   * tested.
   */
  readonly tests: readonly (FeelUnaryTests | undefined)[];
  /** The rule's expression for each output column. The list may be shorter than the list of columns. */
  readonly outputs: readonly FeelExpression[];
}

export interface DecisionTableModel {
  readonly inputs: readonly InputColumn[];
  readonly outputs: readonly OutputColumn[];
  /** The expressions that give the result if no rule matches, for the columns that have one. */
  readonly defaults: ReadonlyMap<OutputColumn, FeelExpression>;
  readonly rules: readonly Rule[];
  readonly hitPolicy: HitPolicy;
}

type OneOrFailure<T> = { readonly ok: true; readonly value: T } | Failure;

export class DecisionTable implements DecisionLogic {
  readonly kind = 'DECISION_TABLE';

  constructor(private readonly table: DecisionTableModel) {}

  evaluate(scope: Scope): LogicResult {
    const inputs = this.#evaluateInputs(scope);
    if (!inputs.ok) return { outcome: inputs, audit: {} };
    const audit = { inputs: inputs.value };
    const matching = this.#matchingRules(inputs.value, scope);
    if (!matching.ok) return { outcome: matching, audit };
    if (matching.value.length === 0) return { outcome: this.#defaultOutput(scope), audit };
    const outputs = this.#evaluateOutputs(matching.value, scope);
    if (!outputs.ok) return { outcome: outputs, audit };
    return {
      outcome: this.table.hitPolicy.decide(outputs.value, this.table.outputs),
      audit: { ...audit, matchedRules: this.#matchedRules(matching.value, outputs.value) },
    };
  }

  #evaluateInputs(scope: Scope): OneOrFailure<readonly EvaluatedInput[]> {
    const inputs: EvaluatedInput[] = [];
    for (const { id, label, auditName, expression } of this.table.inputs) {
      const outcome = expression.evaluate(scope.lookup, scope);
      if (!outcome.ok) return outcome;
      inputs.push({ id, name: auditName, label, value: outcome.value });
    }
    return { ok: true, value: inputs };
  }

  /** Positions of the rules that match. All rules are tested, whatever the hit policy. */
  #matchingRules(inputs: readonly EvaluatedInput[], scope: Scope): OneOrFailure<readonly number[]> {
    const matching: number[] = [];
    for (const [index, rule] of this.table.rules.entries()) {
      const matches = ruleMatches(rule, inputs, scope);
      if (!matches.ok) return matches;
      if (matches.value) matching.push(index);
    }
    return { ok: true, value: matching };
  }

  #evaluateOutputs(matching: readonly number[], scope: Scope): OneOrFailure<readonly RuleOutput[]> {
    const considered = this.table.hitPolicy.firstMatchOnly ? matching.slice(0, 1) : matching;
    const outputs: RuleOutput[] = [];
    for (const index of considered) {
      const values: FeelValue[] = [];
      for (const expression of this.table.rules[index]?.outputs ?? []) {
        const outcome = expression.evaluate(scope.lookup, scope);
        if (!outcome.ok) return outcome;
        values.push(outcome.value);
      }
      spend(this.table.outputs.length);
      outputs.push(new RuleOutput(this.table.outputs, values));
    }
    return { ok: true, value: outputs };
  }

  #matchedRules(matching: readonly number[], outputs: readonly RuleOutput[]): readonly MatchedRule[] {
    return outputs.map((output, position) => {
      const index = matching[position] ?? 0;
      return { ruleId: this.table.rules[index]?.id ?? '', ruleIndex: index + 1, outputs: output.audit() };
    });
  }

  /**
   * Evaluates the default outputs. Returns null if there are none, the value if there is one, or else a context by column name.
   */
  #defaultOutput(scope: Scope): Outcome {
    const values = new Map<string, FeelValue>();
    for (const [column, expression] of this.table.defaults) {
      const outcome = expression.evaluate(scope.lookup, scope);
      if (!outcome.ok) return outcome;
      values.set(column.name, outcome.value);
    }
    const [first = null] = values.values();
    return success(values.size <= 1 ? first : contextOf(values));
  }
}

/** Returns whether a rule matches. Its tests are evaluated from left to right, until one does not match. */
function ruleMatches(rule: Rule, inputs: readonly EvaluatedInput[], scope: Scope): OneOrFailure<boolean> {
  spend((1 + rule.tests.length) / 4);
  for (const [index, test] of rule.tests.entries()) {
    const input = inputs[index];
    if (input === undefined) break;
    if (test === undefined) continue;
    const outcome = test.evaluate(scope.lookup, scope, input.value);
    if (!outcome.ok) return outcome;
    if (outcome.value === false || outcome.value === null) return { ok: true, value: false };
    if (outcome.value !== true) return notBoolean(outcome.value);
  }
  return { ok: true, value: true };
}

function notBoolean(value: FeelValue): Failure {
  return failure(`input entry must return true, false, or null, but found '${quotedText(value)}'`);
}
