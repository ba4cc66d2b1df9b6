/**
 * Evaluates the input mappings that differ in the migration's target element, when the migration recreates its job or updates its
 * user task (spec 30 §8.7). All other inputs keep their values. Thus a generated idempotency key or a manually corrected local
 * variable is not lost.
 */
import { fromJson } from '@grevy/feel';
import { documentFromEntries, JSON_NULL, type JsonText, type SecretPlace } from '@grevy/protocol';
import { itemsOf, LOOP_COUNTER } from '../../behaviours/activities/loop-input.js';
import {
  evaluationContextOf,
  variablesOf,
  type EvaluationContext,
} from '../../behaviours/variables/expressions.js';
import { mergeLocal } from '../../behaviours/variables/variables.js';
import type { ElementContext } from '../../elements/element.js';
import { flowScopeOf } from '../../elements/transitions.js';
import { Failure, isFailure } from '../../failure.js';
import { variableOf } from '../../state/variable-scopes.js';
import type { Difference } from './differences.js';
import { compareInputs } from './input-differences.js';
import { eventValue, type MappedInstance, type Violation } from './migration.js';
import { PartialInputs } from './partial-inputs.js';

export interface InputPlan {
  readonly values: ReadonlyMap<string, JsonText>;
  readonly secretPlaces: readonly SecretPlace[];
  /** The local variables to delete, because the target element no longer has an input mapping for them. */
  readonly dropped: readonly string[];
  /** The variables that the element instance will see after the migration. */
  readonly variables: EvaluationContext;
}

/**
 * Evaluates the inputs that a migration changes.
 * @param context the element instance as it will be after the migration
 */
export function planInputs(
  mapped: MappedInstance,
  context: ElementContext,
  remedied: readonly Difference[],
): InputPlan | Violation {
  const { processing, key, value } = context;
  const changes = remedied.filter(({ property }) => property === 'INPUT' || property === 'INPUT_ELEMENT');
  const scope = evaluationContextOf(processing, key);
  if (changes.length === 0) return { values: new Map(), secretPlaces: [], dropped: [], variables: scope };
  const failed = ({ message }: Failure) =>
    `the inputs of the element with id '${mapped.target.id}' cannot be evaluated: ${message}`;

  // An input mapping may read only the outer scopes and the inputs that precede it. The local variables from the old input
  // mappings are therefore hidden from it.
  const comparison = compareInputs(mapped);
  const hidden = new Set(comparison.kept.map(({ name }) => name));
  const loopVariables = loopVariablesOf(mapped, context, changes, hidden);
  if (isFailure(loopVariables)) return failed(loopVariables);
  const values = new Map(loopVariables);
  const outer = variablesOf(processing, value.flowScopeKey);
  const variables: EvaluationContext = {
    runtime: scope.runtime,
    lookup(name) {
      const text = values.get(name);
      return text !== undefined ? fromJson(text) : hidden.has(name) ? outer(name) : scope.lookup(name);
    },
  };
  const renamed = changes.flatMap((each) => (each.property === 'INPUT' ? [] : [each.kept, each.target]));
  const mapping = 'inputMappings' in mapped.target ? mapped.target.inputMappings : undefined;
  const inputs = mapping && new PartialInputs(context, comparison, renamed).evaluate(mapping, variables);
  if (isFailure(inputs)) return failed(inputs);

  // Store the new inputs in `values`, and remove their names from `hidden`. The returned `variables` reads from both collections,
  // so it then shows the state after the migration.
  for (const { name } of comparison.wanted) {
    const text = inputs?.values.get(name);
    if (text === undefined) values.delete(name);
    else values.set(name, text);
    hidden.delete(name);
  }
  const dropped = [...hidden].filter(
    (name) => !values.has(name) && processing.state.localVariable(key, name) !== undefined,
  );
  return { values, secretPlaces: inputs?.secretPlaces ?? [], dropped, variables };
}

/**
 * Writes the new input variables, and deletes the local variables that the target element no longer maps. Exporters are not told
 * about deletions, and would keep showing the old value. So each such variable is first overwritten with the value of the outer
 * variable of the same name, or with null.
 */
export function migrateInputs(context: ElementContext, { values, secretPlaces, dropped }: InputPlan): void {
  const { processing, key, value } = context;
  if (values.size + dropped.length === 0) return;
  const uncovered = dropped.map(
    (name) => [name, variableOf(processing.state, value.flowScopeKey, name) ?? JSON_NULL] as const,
  );
  mergeLocal(processing, key, value, documentFromEntries([...values, ...uncovered]), secretPlaces);
  if (dropped.length > 0)
    processing.event('PROCESS_INSTANCE_MIGRATION', 'INPUTS_DROPPED', key, {
      ...eventValue(context),
      droppedInputs: dropped,
    });
}

/**
 * Returns the multi-instance variables (`loopCounter` and the input element) that a migration must set again. That is needed if
 * an old input mapping has overwritten one, or if the target renames the input element. In the second case, the old name is added
 * to `hidden`, the set of obsolete local variables.
 */
function loopVariablesOf(
  { target, instance }: MappedInstance,
  context: ElementContext,
  changes: readonly Difference[],
  hidden: Set<string>,
): readonly (readonly [string, JsonText])[] | Failure {
  if (!('flowScope' in target) || !('loop' in target.flowScope)) return [];
  const counter = hidden.has(LOOP_COUNTER)
    ? [[LOOP_COUNTER, String(instance.loopCounter) as JsonText] as const]
    : [];
  const name = target.flowScope.loop.inputElement ?? '';
  const oldName = changes.find(({ property }) => property === 'INPUT_ELEMENT')?.kept ?? name;
  const isOverwritten = hidden.has(oldName);
  if (oldName !== name) hidden.add(oldName);
  if (name === '' || (name === oldName && !isOverwritten)) return counter;
  const local = isOverwritten ? undefined : context.processing.state.localVariable(instance.key, oldName);
  const item = local?.value ?? itemOf(context, instance.loopCounter);
  return isFailure(item) ? item : [...counter, [name, item]];
}

function itemOf(inner: ElementContext, loopCounter: number): JsonText | Failure {
  const { key, value } = flowScopeOf(inner);
  const element = inner.processing.state.modelElement(value);
  const items = 'loop' in element ? itemsOf({ ...inner, element, key, value }, key) : undefined;
  if (isFailure(items)) return items;
  return items !== undefined && loopCounter <= items.length
    ? items.textAt(loopCounter - 1)
    : new Failure('EXTRACT_VALUE_ERROR', `The input collection has no item ${loopCounter} any more.`);
}
