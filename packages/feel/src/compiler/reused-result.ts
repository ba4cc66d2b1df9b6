/**
 * Reuses the result of a costly subexpression in a loop, a filter or a function, as long as the names that it has read mean the
 * same (ADR 20). That is decided while running, because a row's field can shadow any name.
 */
import { STEPS } from '../costs.js';
import { EFFECTS } from '../effects.js';
import { JsonContext } from '../json/read-json.js';
import { MIN_REUSED_STEPS } from '../limits.js';
import { spend } from '../meter.js';
import { Slot } from '../reuse-store.js';
import { RecordingScope, type ReadNames, type Scope } from '../scope.js';
import { FeelContext, FeelFunction, FeelRange, isList, type FeelValue } from '../values/value.js';
import type { Warning } from '../warnings.js';
import type { Evaluator } from './evaluator.js';

interface Result {
  readonly names: ReadNames;
  readonly meanings: readonly unknown[];
  readonly value: FeelValue;
  readonly warnings: readonly Warning[];
}

export function reusingResult(evaluate: Evaluator): Evaluator {
  // Recording has a price, so it begins only after an evaluation has been costly.
  const slot = new Slot<Result | 'costly' | undefined>();
  return (scope) => {
    const { state } = scope;
    const kept = state.reused.get(slot);
    if (typeof kept === 'object' && isValid(kept, scope)) {
      state.repeatWarnings(kept.warnings);
      return kept.value;
    }
    const stepsBefore = state.budget.steps;
    if (kept === undefined) {
      const value = evaluate(scope);
      if (stepsBefore - state.budget.steps >= MIN_REUSED_STEPS) state.reused.set(slot, 'costly');
      return value;
    }
    const { value, result = 'costly' } = record(evaluate, scope);
    state.reused.set(slot, stepsBefore - state.budget.steps >= MIN_REUSED_STEPS ? result : undefined);
    return value;
  };
}

/** Evaluates a subexpression. The `result` is absent if another evaluation could be told from this one. */
function record(evaluate: Evaluator, scope: Scope): { value: FeelValue; result?: Result } {
  const { unrepeatable, identities } = EFFECTS;
  const warnings = scope.state.warnings.all;
  const firstWarning = warnings.length;
  const recording = new RecordingScope(scope);
  const value = evaluate(recording);
  if (EFFECTS.unrepeatable !== unrepeatable) return { value };
  if (EFFECTS.identities !== identities && mayHaveNewIdentity(value)) return { value };
  const { names } = recording;
  const meanings = meaningsOf(names, scope);
  return { value, result: { names, meanings, value, warnings: warnings.slice(firstWarning) } };
}

/** Whether the result may contain a new value that equals only itself. `list contains` would notice if rows shared that value. */
function mayHaveNewIdentity(result: FeelValue): boolean {
  const values = isList(result) ? result : [result];
  spend(values.length * STEPS.copiedItem);
  return values.some((value) =>
    value instanceof FeelContext
      ? !(value instanceof JsonContext)
      : isList(value) || value instanceof FeelFunction || value instanceof FeelRange,
  );
}

function isValid({ names, meanings }: Result, scope: Scope): boolean {
  const current = meaningsOf(names, scope);
  // Numbers are compared by identity too, because `1` and `1.0` are equal but give different results.
  return current.length === meanings.length && current.every((meaning, index) => meaning === meanings[index]);
}

/** Returns the value of each variable, and all the functions that have each of the called names. */
function meaningsOf({ variables, functions }: ReadNames, scope: Scope): readonly unknown[] {
  const meanings: unknown[] = [];
  for (const name of variables) {
    const value = scope.variable(name);
    spend(STEPS.comparison + (typeof value === 'string' ? value.length * STEPS.identicalCharacter : 0));
    // Only the caller's functions can be read as variables.
    meanings.push(value, value instanceof FeelFunction && scope.isCallers(name));
  }
  for (const name of functions) {
    scope.findFunction(name, (candidate) => {
      meanings.push(name, candidate);
      return false;
    });
  }
  return meanings;
}
