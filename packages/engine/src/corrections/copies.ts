/** The variables that an element instance has computed from others: its loop item and the targets of its mappings. */
import { type MappedTarget, mappedTargetsOf, type VariableMapping } from '@grevy/bpmn';
import {
  CAMUNDA_VARIABLE,
  contextOf,
  type FeelExpression,
  type FeelValue,
  isList,
  type Lookup,
} from '@grevy/feel';
import { readExpression, readsOf } from '@grevy/feel/syntax';
import { documentFromEntries, type JsonText, memoize, secretReferenceOf, stringAt } from '@grevy/protocol';
import { camundaOfScope } from '../behaviours/variables/camunda-variable.js';
import { evaluationContextOf } from '../behaviours/variables/expressions.js';
import { resultText } from '../behaviours/variables/result-text.js';
import type { ElementContext } from '../elements/element.js';
import { isFlowNode } from '../elements/transitions.js';
import { isFailure } from '../failure.js';
import { variableOf } from '../state/variable-scopes.js';
import { type Link, linksOfExpression, linksOfTarget } from './links.js';
import { MovedItems } from './moved-items.js';
import { parsed, parsedVariablesOf, treeOf } from './parsed-variables.js';

export interface Copy {
  readonly name: string;
  readonly isLoopItem: boolean;
  /** The FEEL text of the mapping's source, or the ID of the loop. */
  readonly expression: string;
  /** The names of the variables from which the copy is computed. */
  readonly sources: readonly string[];
  readonly links: readonly Link[];
  /** Whether its expression reads the clock or random numbers. */
  readonly isVolatile: boolean;
  /** Undefined if these variables give no value. */
  readonly compute: (variables: Lookup) => FeelValue | undefined;
  /** Returns the value at a loop item's position, even if that value may belong to another instance of the loop. */
  readonly atPosition?: (variables: Lookup) => FeelValue | undefined;
  /** Like `atPosition`, except that an unchanged item of a longer or shorter list stays. */
  readonly whenForced?: (variables: Lookup) => FeelValue | undefined;
  /** Whether these variables give a list with as many items as the loop had at its start. Only loop items have this function. */
  readonly keepsLength?: (variables: Lookup) => boolean;
  /** Whether these variables give a list that has this item at any position. Only loop items have this function. */
  readonly isListed?: (variables: Lookup, item: FeelValue) => boolean;
  /** The items that these variables give up to the position of this one. Only loop items have this function. */
  readonly itemsSoFar?: (variables: Lookup) => readonly FeelValue[];
  /** Whether these variables may have another item at the position of this loop item. */
  readonly hasMoved?: (variables: Lookup) => boolean;
  /** Whether a sequential loop may reach an item again that it has already started. Only loop items have this function. */
  readonly mayRepeatItems?: (variables: Lookup) => boolean;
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

const VOLATILE_FUNCTIONS: ReadonlySet<string> = new Set(['now', 'today', 'uuid', 'random number']);

const functionsOf = memoize(({ source }: MappedTarget): readonly string[] => {
  const tree = readExpression(source);
  return tree.ok ? readsOf(tree.node).functions : [];
});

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
  return mappedTargetsOf(mapping).map((target) => ({
    name: target.name,
    isLoopItem: false,
    expression: target.source,
    sources: [...new Set(linksOfTarget(target).map(({ source }) => source[0]))],
    links: linksOfTarget(target),
    isVolatile: functionsOf(target).some((name) => VOLATILE_FUNCTIONS.has(name)),
    compute(variables) {
      const result = target.compiled();
      return result.ok ? valueOf(scope, result.expression, withSecrets(variables)) : undefined;
    },
  }));
}

interface Collection {
  readonly list: FeelValue | undefined;
  comparison?: Comparison;
}

/** A corrected list, compared with the stored one. */
interface Comparison {
  readonly storedTexts: readonly (JsonText | undefined)[];
  readonly texts: ReadonlySet<JsonText | undefined>;
  /** The stored items whose positions hold other values in the corrected list. */
  readonly displaced: ReadonlySet<JsonText | undefined>;
  readonly moved: MovedItems;
}

/** The items of a loop share the lookups of its body, so a correction evaluates the collection once for all of them. */
const COLLECTIONS = new WeakMap<Lookup, Collection>();

function loopItemOf(scope: ElementContext): readonly Copy[] {
  if (!isFlowNode(scope) || scope.element.flowScope.elementType !== 'MULTI_INSTANCE_BODY') return [];
  const { inputElement: name, inputCollection, isSequential } = scope.element.flowScope.loop;
  if (name === undefined || inputCollection.kind !== 'feel') return [];
  const { state } = scope.processing;
  const current = state.localVariable(scope.key, name)?.value;
  const isReplaced = scope.element.inputMappings?.targets.some((target) => target.name === name) === true;
  const index = state.instanceOf(scope.key).loopCounter - 1;
  const collectionIn = (variables: Lookup): Collection => {
    const collection = COLLECTIONS.get(variables) ?? {
      list: valueOf(scope, inputCollection.compiled, variables),
    };
    COLLECTIONS.set(variables, collection);
    return collection;
  };
  const comparisonOf = (collection: Collection): Comparison =>
    (collection.comparison ??= compareWithStored(scope, inputCollection.compiled, collection.list));
  const hasMoved = (variables: Lookup): boolean => {
    const { moved, storedTexts } = comparisonOf(collectionIn(variables));
    if (moved.hasMoved(index)) return true;
    if (current === undefined || isReplaced || current === storedTexts[index]) return false;
    return moved.fitsBetterElsewhere(parsed(scope.processing, current), index);
  };
  const mayRepeatItems = (variables: Lookup): boolean => {
    if (!isSequential) return false;
    const { moved, storedTexts } = comparisonOf(collectionIn(variables));
    return index + 1 < storedTexts.length && storedTexts.some((_, at) => at <= index && moved.hasMoved(at));
  };
  const atPosition = (variables: Lookup): FeelValue | undefined => {
    const { list } = collectionIn(variables);
    return list !== undefined && isList(list) ? list[index] : undefined;
  };
  const keepsLength = (variables: Lookup): boolean => {
    const { list } = collectionIn(variables);
    const { loopCardinality } = state.instanceOf(scope.value.flowScopeKey);
    return list !== undefined && isList(list) && list.length === loopCardinality;
  };
  const whenForced = (variables: Lookup): FeelValue | undefined => {
    const stays =
      !keepsLength(variables) &&
      current !== undefined &&
      comparisonOf(collectionIn(variables)).texts.has(current);
    return stays ? parsed(scope.processing, current) : atPosition(variables);
  };
  const compute = (variables: Lookup): FeelValue | undefined => {
    const collection = collectionIn(variables);
    const { list } = collection;
    if (list === undefined || !isList(list)) return undefined;
    const item = list[index];
    if (textOf(scope, item) === current) return item;
    const { texts, displaced } = comparisonOf(collection);
    // After items were removed or reordered, the position may hold the item of another instance, which would be processed twice.
    const mayHaveMoved =
      !keepsLength(variables) ||
      texts.has(current) ||
      displaced.has(textOf(scope, item)) ||
      hasMoved(variables);
    return mayHaveMoved ? undefined : item;
  };
  return [
    {
      name,
      isLoopItem: true,
      expression: scope.element.id,
      sources: inputCollection.compiled.freeNames,
      links: linksOfExpression(inputCollection),
      isVolatile: false,
      compute,
      atPosition,
      whenForced,
      keepsLength,
      isListed: (variables, item) => comparisonOf(collectionIn(variables)).texts.has(textOf(scope, item)),
      itemsSoFar(variables) {
        const { list } = collectionIn(variables);
        return list !== undefined && isList(list) ? list.slice(0, index + 1) : [];
      },
      hasMoved,
      mayRepeatItems,
    },
  ];
}

function compareWithStored(
  scope: ElementContext,
  collection: FeelExpression,
  list: FeelValue | undefined,
): Comparison {
  const itemsOf = (value: FeelValue | undefined) => (value !== undefined && isList(value) ? value : []);
  const jsonOf = (value: FeelValue) => textOf(scope, value);
  const variables = parsedVariablesOf(scope.processing, scope.value.flowScopeKey);
  const [stored, corrected] = [itemsOf(valueOf(scope, collection, variables)), itemsOf(list)];
  const [storedTexts, texts] = [stored.map(jsonOf), corrected.map(jsonOf)];
  return {
    storedTexts,
    texts: new Set(texts),
    displaced: new Set(storedTexts.filter((text, index) => text !== texts[index])),
    moved: new MovedItems(stored, corrected, jsonOf),
  };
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

/** Whether a part that comes from other variables differs from its expression. A worker's own fields and generated IDs do not count. */
export function isOutdated(
  { processing }: ElementContext,
  { links, isVolatile, isLoopItem }: Copy,
  stored: JsonText | undefined,
  computed: JsonText | undefined,
): boolean {
  if (computed === undefined || stored === computed) return false;
  if (isLoopItem) return true;
  const [one, other] = [treeOf(processing, stored), treeOf(processing, computed)];
  return links.some(({ at, passes }) => (passes || !isVolatile) && one?.at(at)?.text !== other?.at(at)?.text);
}

/** A reference to a secret is resolved only in the very string into which a mapping has put it (ADR 225). */
export function keepsSecrets({ processing, key }: ElementContext, name: string, value: JsonText): boolean {
  const places = processing.state.localVariable(key, name)?.secretPlaces ?? [];
  return places.every(({ path, text }) => stringAt(documentFromEntries([[name, value]]), path) === text);
}
