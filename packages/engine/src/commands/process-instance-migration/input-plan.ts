/**
 * Evaluates the input mappings that the target has changed, for a job that is created anew or a task that is updated (spec 30 §8.7).
 * The other inputs keep their values, so a generated idempotency key and a corrected local variable survive.
 */
import type { VariableMapping } from '@grevy/bpmn';
import { CAMUNDA_VARIABLE, compile, fromJson } from '@grevy/feel';
import {
  documentEntries,
  documentFromEntries,
  JSON_NULL,
  type JsonText,
  type SecretPlace,
} from '@grevy/protocol';
import { itemsOf, LOOP_COUNTER } from '../../behaviours/activities/loop-input.js';
import {
  evaluationContextOf,
  variablesOf,
  type EvaluationContext,
} from '../../behaviours/variables/expressions.js';
import { evaluateInputMappings } from '../../behaviours/variables/variable-mappings.js';
import { mergeLocal } from '../../behaviours/variables/variables.js';
import type { ElementContext, ExecutableElement } from '../../elements/element.js';
import { flowScopeOf } from '../../elements/transitions.js';
import { Failure, isFailure } from '../../failure.js';
import { variableOf } from '../../state/variable-scopes.js';
import type { Difference } from './differences.js';
import { eventValue, type MappedInstance, type Violation } from './migration.js';

export interface InputPlan {
  readonly values: ReadonlyMap<string, JsonText>;
  readonly secretPlaces: readonly SecretPlace[];
  /** The local variables of inputs that the target lacks. */
  readonly dropped: readonly string[];
  /** What the element instance is going to see. */
  readonly variables: EvaluationContext;
}

/** @param context the element instance as it is going to be */
export function planInputs(
  mapped: MappedInstance,
  context: ElementContext,
  remedied: readonly Difference[],
): InputPlan | Violation {
  const { processing, key, value } = context;
  const changes = remedied.filter(({ property }) => property === 'INPUT' || property === 'INPUT_ELEMENT');
  const scope = evaluationContextOf(processing, key);
  const values = new Map<string, JsonText>();
  const secretPlaces: SecretPlace[] = [];
  if (changes.length === 0) return { values, secretPlaces, dropped: [], variables: scope };
  const failed = ({ message }: Failure) =>
    `the inputs of the element with id '${mapped.target.id}' cannot be evaluated: ${message}`;

  // A mapping reads the scopes around its element, and the inputs before it. So each old input is hidden until its turn.
  const hidden = oldInputNames(mapped, changes);
  const outer = variablesOf(processing, value.flowScopeKey);
  const variables: EvaluationContext = {
    runtime: scope.runtime,
    lookup(name) {
      const text = values.get(name);
      return text !== undefined ? fromJson(text) : hidden.has(name) ? outer(name) : scope.lookup(name);
    },
  };
  const loopVariables = loopVariablesOf(mapped, context, changes, hidden);
  if (isFailure(loopVariables)) return failed(loopVariables);
  for (const [name, text] of loopVariables) values.set(name, text);
  const changed = new Set(
    changes.flatMap((each) => (each.property === 'INPUT' ? each.name : [each.kept, each.target])),
  );

  for (const { name, reads, mapping } of inputsOf(mapped.target)) {
    if (changed.has(name) || reads.some((read) => changed.has(read))) {
      const inputs = isFailure(mapping) ? mapping : evaluateInputMappings(context, mapping, variables);
      if (isFailure(inputs)) return failed(inputs);
      values.set(name, new Map(documentEntries(inputs.document)).get(name) ?? JSON_NULL);
      secretPlaces.push(...(inputs.places ?? []).filter(({ path }) => path[0] === name));
      changed.add(name);
    } else {
      values.delete(name);
    }
    hidden.delete(name);
  }
  const dropped = [...hidden].filter(
    (name) => !values.has(name) && processing.state.localVariable(key, name) !== undefined,
  );
  return { values, secretPlaces, dropped, variables };
}

/** Exporters know no deleted variables. So a dropped input first takes the value that the element sees from now on. */
export function migrateInputs(context: ElementContext, { values, secretPlaces, dropped }: InputPlan): void {
  const { processing, key, value } = context;
  if (values.size + dropped.length === 0) return;
  const uncovered = dropped.map(
    (name) => [name, variableOf(processing.state, value.flowScopeKey, name) ?? JSON_NULL] as const,
  );
  mergeLocal(processing, key, value, documentFromEntries([...values, ...uncovered]), secretPlaces);
  if (dropped.length > 0 && processing.state.featureLevel.has('GREVY_1_5'))
    processing.event('PROCESS_INSTANCE_MIGRATION', 'INPUTS_DROPPED', key, {
      ...eventValue(context),
      droppedInputs: dropped,
    });
}

/** The targets of the input mappings with which the element instance was activated. */
function oldInputNames({ target }: MappedInstance, changes: readonly Difference[]): Set<string> {
  const names = new Set(
    'inputMappings' in target ? target.inputMappings?.targets.map(({ name }) => name) : [],
  );
  for (const { property, name, kept } of changes) {
    if (property === 'INPUT' && kept === '') names.delete(name);
    else if (property === 'INPUT') names.add(name);
  }
  return names;
}

/** The loop variables that have a new name, or that an input mapping has overwritten. Hides the old name of the item. */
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

interface Input {
  readonly name: string;
  readonly reads: readonly string[];
  readonly mapping: VariableMapping | Failure;
}

/** A model has one expression for all of its inputs, and the instances of a loop share their model. */
const INPUTS = new WeakMap<VariableMapping, readonly Input[]>();

function inputsOf(element: ExecutableElement): readonly Input[] {
  const whole = 'inputMappings' in element ? element.inputMappings : undefined;
  if (whole === undefined) return [];
  const inputs = INPUTS.get(whole) ?? splitMapping(whole);
  INPUTS.set(whole, inputs);
  return inputs;
}

/** The place of a secret is found only within one evaluation, so an input that reads an earlier one with a secret includes that one. */
function splitMapping(whole: VariableMapping): readonly Input[] {
  const mappingOf = (targets: VariableMapping['targets']): VariableMapping | Failure => {
    const text = `{${targets.map(({ name, source }) => `${name}:${source}`).join(',')}}`;
    const result = compile(text);
    return result.ok
      ? { ...whole, text, compiled: result.expression, targets }
      : new Failure('IO_MAPPING_ERROR', `The mapping '${text}' cannot be evaluated by itself.`);
  };
  const withSecrets: VariableMapping['targets'][number][] = [];
  return whole.targets.map((target) => {
    const own = mappingOf([target]);
    const reads = (isFailure(own) ? whole : own).compiled.freeNames;
    const copiesSecret = withSecrets.some(({ name }) => reads.includes(name));
    if (copiesSecret || reads.includes(CAMUNDA_VARIABLE)) withSecrets.push(target);
    return { name: target.name, reads, mapping: copiesSecret ? mappingOf([...withSecrets]) : own };
  });
}
