/**
 * The audit of an evaluation lists the evaluated decisions with their inputs and rules, in order of completion. Its fields match
 * the DECISION_EVALUATION record and Zeebe's audit log.
 *
 * Ids, names and labels that the model omits are empty strings.
 */
import { type FeelValue, retainValues, spend } from '@grevy/feel';
import { LIMIT_FAILURES, MAX_EVALUATED_DECISIONS, AUDITED_VALUE } from '../limits.js';
import { leavingValue } from './leaving-value.js';
import { failure, type Failure, type Outcome } from './outcome.js';

export type LogicKind =
  | 'DECISION_TABLE'
  | 'LITERAL_EXPRESSION'
  | 'CONTEXT'
  | 'INVOCATION'
  | 'LIST'
  | 'RELATION'
  /** A business knowledge model without logic. */
  | 'UNKNOWN';

export interface EvaluatedInput {
  readonly id: string;
  /** The input's label or, if it has none, its expression cut to 30 characters. */
  readonly name: string;
  readonly label: string;
  readonly value: FeelValue;
}

export interface EvaluatedOutput {
  readonly id: string;
  /** The output column's label or, if it has none, its name. */
  readonly name: string;
  readonly label: string;
  readonly columnName: string;
  readonly value: FeelValue;
}

export interface MatchedRule {
  readonly ruleId: string;
  /** The rule's position in the table, starting at 1. */
  readonly ruleIndex: number;
  readonly outputs: readonly EvaluatedOutput[];
}

/** The details that evaluating a decision's logic adds to the audit, besides its result. */
export interface LogicAudit {
  /** The evaluated inputs of a decision table. The list is empty if an input expression failed. */
  readonly inputs?: readonly EvaluatedInput[];
  /** The matched rules of a decision table. The list is empty if no outputs were evaluated. */
  readonly matchedRules?: readonly MatchedRule[];
  /** The named entries of a boxed context, including functions. The map is empty if an entry failed. */
  readonly entries?: ReadonlyMap<string, FeelValue>;
}

/** A decision, or an invoked business knowledge model, that was evaluated. */
export interface EvaluatedDecision extends LogicAudit {
  readonly id: string;
  readonly name: string;
  readonly logic: LogicKind;
  /** The result of the logic, before it was checked against the type of the decision's variable. */
  readonly result: Outcome;
  /** The result's value as it is returned to the caller, or null if the logic failed. */
  readonly output: FeelValue;
  readonly inputs: readonly EvaluatedInput[];
  readonly matchedRules: readonly MatchedRule[];
}

/** The id and name of an evaluated decision or business knowledge model. */
export interface Audited {
  readonly id: string;
  readonly name: string;
}

/** Records the decisions that one DMN evaluation has evaluated, with their inputs and matched rules. */
export class AuditTrail {
  readonly #entries: EvaluatedDecision[] = [];

  get all(): readonly EvaluatedDecision[] {
    return this.#entries;
  }

  /** Adds a completed evaluation to the trail. Returns a failure if the trail is full. */
  record(subject: Audited, logic: LogicKind, result: Outcome, audit: LogicAudit): Failure | undefined {
    if (this.#entries.length >= MAX_EVALUATED_DECISIONS) return failure(LIMIT_FAILURES.evaluatedDecisions);
    // Only a successful evaluation is charged to the step budget. A failed one must be recorded even if the budget is spent, so
    // that the audit names the failed decision.
    if (result.ok) spend(valuesIn(audit) * AUDITED_VALUE.steps);
    this.#entries.push({
      inputs: [],
      matchedRules: [],
      ...audit,
      id: subject.id,
      name: subject.name,
      logic,
      result,
      output: result.ok ? leavingValue(result.value) : null,
    });
    retainValues(valuesIn(audit) * AUDITED_VALUE.bytes + (result.ok ? 0 : result.failure.length));
    return undefined;
  }
}

function valuesIn({ inputs = [], matchedRules = [], entries }: LogicAudit): number {
  return matchedRules.reduce(
    (count, { outputs }) => count + Math.max(1, outputs.length),
    1 + inputs.length + (entries?.size ?? 0),
  );
}
