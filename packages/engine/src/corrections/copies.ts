/** The variables that an element instance has computed from others: its loop item and the targets of its mappings. */
import type { VariableMapping } from '@grevy/bpmn';
import {
  CAMUNDA_VARIABLE,
  compile,
  contextOf,
  type FeelExpression,
  type FeelValue,
  isList,
  type Lookup,
} from '@grevy/feel';
import { type JsonText, secretReferenceOf } from '@grevy/protocol';
import { camundaOfScope } from '../behaviours/variables/camunda-variable.js';
import { evaluationContextOf } from '../behaviours/variables/expressions.js';
import { resultText } from '../behaviours/variables/result-text.js';
import type { ElementContext } from '../elements/element.js';
import { isFlowNode } from '../elements/transitions.js';
import { isFailure } from '../failure.js';
import { variableOf } from '../state/variable-scopes.js';
import { parsedVariablesOf } from './parsed-variables.js';

export interface Copy {
  readonly name: string;
  readonly isLoopItem: boolean;
  /** The FEEL text of the mapping's source, or the ID of the loop. */
  readonly expression: string;
  /** The names of the variables from which the copy is computed. */
  readonly sources: readonly string[];
  /** Undefined if these variables give no value. */
  compute(variables: Lookup): FeelValue | undefined;
}

/** In the order in which an activation computes them, so each may read the earlier ones. */
export function inputCopiesOf(scope: ElementContext): readonly Copy[] {
  return isFlowNode(scope) ? [...loopItemOf(scope), ...targetsOf(scope, scope.element.inputMappings)] : [];
}

/** Whether the activation of a scope reads a variable of this name from the scopes around it. */
export function readsOuter(scope: ElementContext, name: string): boolean {
  const first = inputCopiesOf(scope).find((copy) => copy.name === name || copy.sources.includes(name));
  return first?.sources.includes(name) === true;
}

/** A model has one expression for all targets. Only corrections need them one by one, and do so for every item of a loop. */
const COMPILED_TARGETS = new WeakMap<VariableMapping['targets'][number], ReturnType<typeof compile>>();

export function targetsOf(scope: ElementContext, mapping: VariableMapping | undefined): readonly Copy[] {
  if (mapping === undefined) return [];
  const { state } = scope.processing;
  const secrets = mapping.secretNames.map((name) => [name, secretReferenceOf(name)] as const);
  const named = secrets.length === 0 ? undefined : contextOf(secrets);
  const withSecrets =
    (variables: Lookup): Lookup =>
    (name) =>
      name === CAMUNDA_VARIABLE && variableOf(state, scope.key, name) === undefined
        ? camundaOfScope(state, scope.key, { named, textOf: secretReferenceOf })
        : variables(name);
  return mapping.targets.map((target) => {
    const { name, source } = target;
    const result = COMPILED_TARGETS.get(target) ?? compile(source);
    COMPILED_TARGETS.set(target, result);
    return {
      name,
      isLoopItem: false,
      expression: source.trim(),
      sources: (result.ok ? result.expression : mapping.compiled).freeNames,
      compute: (variables) =>
        result.ok ? valueOf(scope, result.expression, withSecrets(variables)) : undefined,
    };
  });
}

interface Collection {
  readonly list: FeelValue | undefined;
  texts?: ReadonlySet<JsonText | undefined>;
  displaced?: ReadonlySet<JsonText | undefined>;
}

/** The items of a loop share the lookups of its body, so a correction evaluates the collection once for all of them. */
const COLLECTIONS = new WeakMap<Lookup, Collection>();

function loopItemOf(scope: ElementContext): readonly Copy[] {
  if (!isFlowNode(scope) || scope.element.flowScope.elementType !== 'MULTI_INSTANCE_BODY') return [];
  const { inputElement: name, inputCollection } = scope.element.flowScope.loop;
  if (name === undefined || inputCollection.kind !== 'feel') return [];
  const { state } = scope.processing;
  const current = state.localVariable(scope.key, name)?.value;
  const compute = (variables: Lookup): FeelValue | undefined => {
    const collection = COLLECTIONS.get(variables) ?? {
      list: valueOf(scope, inputCollection.compiled, variables),
    };
    COLLECTIONS.set(variables, collection);
    const { list } = collection;
    if (list === undefined || !isList(list)) return undefined;
    const item = list[state.instanceOf(scope.key).loopCounter - 1];
    if (textOf(scope, item) === current) return item;
    collection.texts ??= new Set(list.map((other) => textOf(scope, other)));
    collection.displaced ??= displacedItems(scope, inputCollection.compiled, list);
    // After items were removed or reordered, the position may hold the item of another instance, which would be processed twice.
    const mayHaveMoved =
      list.length !== state.instanceOf(scope.value.flowScopeKey).loopCardinality ||
      collection.texts.has(current) ||
      collection.displaced.has(textOf(scope, item));
    return mayHaveMoved ? undefined : item;
  };
  return [
    {
      name,
      isLoopItem: true,
      expression: scope.element.id,
      sources: inputCollection.compiled.freeNames,
      compute,
    },
  ];
}

/** The items of the stored collection whose positions hold other values in the corrected list. */
function displacedItems(
  scope: ElementContext,
  collection: FeelExpression,
  corrected: readonly FeelValue[],
): ReadonlySet<JsonText | undefined> {
  const stored = valueOf(scope, collection, parsedVariablesOf(scope.processing, scope.value.flowScopeKey));
  const texts = stored !== undefined && isList(stored) ? stored.map((item) => textOf(scope, item)) : [];
  return new Set(texts.filter((text, index) => text !== textOf(scope, corrected[index])));
}

export function valueOf(
  { processing, key }: ElementContext,
  expression: FeelExpression,
  variables: Lookup,
): FeelValue | undefined {
  const evaluation = expression.evaluate(variables, evaluationContextOf(processing, key).runtime);
  return evaluation.ok ? evaluation.value : undefined;
}

export function textOf(scope: ElementContext, value: FeelValue | undefined): JsonText | undefined {
  const text = value === undefined ? undefined : resultText(scope, value, 'IO_MAPPING_ERROR');
  return isFailure(text) ? undefined : text;
}
