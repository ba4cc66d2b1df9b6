/**
 * Describes the variables that an element instance derives from other variables, called copies here: its multi-instance item and
 * the targets of its mappings.
 */
import { type MappedTarget, mappedTargetsOf, type VariableMapping } from '@grevy/bpmn';
import { CAMUNDA_VARIABLE, contextOf, type FeelExpression, type FeelValue, type Lookup } from '@grevy/feel';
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
import { treeOf } from './parsed-variables.js';

interface Computed {
  readonly name: string;
  /** The FEEL text of the mapping's source, or of the multi-instance activity's input collection. */
  readonly expression: string;
  /** The names of the variables that the input mapping or the multi-instance collection reads. */
  readonly sources: readonly string[];
  readonly links: readonly Link[];
}

/**
 * The local variable that holds a multi-instance activity's current item (its input element). `loops/loop-rows.ts` determines
 * which item of the collection that is.
 */
export interface LoopItem extends Computed {
  readonly isLoopItem: true;
}

export interface MappedCopy extends Computed {
  readonly isLoopItem: false;
  /** Whether the mapping's expression reads the clock or random numbers, so that its result differs each time. */
  readonly isVolatile: boolean;
  /** Evaluates the input mapping's expression with the given variables, and returns undefined if it has no value. */
  readonly compute: (variables: Lookup) => FeelValue | undefined;
}

export type Copy = LoopItem | MappedCopy;

/**
 * Returns the local variables that a scope derives from outer variables: its multi-instance item and the targets of its input
 * mappings. They are in the order in which an activation computes them, so each may read the earlier ones.
 */
export function inputCopiesOf(scope: ElementContext): readonly Copy[] {
  return isFlowNode(scope) ? [...loopItemOf(scope), ...targetsOf(scope, scope.element.inputMappings)] : [];
}

/** Whether a scope reads the named variable from an enclosing scope when it is activated, for example in an input mapping. */
export function readsOuter(scope: ElementContext, name: string): boolean {
  const first = inputCopiesOf(scope).find((copy) => copy.name === name || copy.sources.includes(name));
  return first?.sources.includes(name) === true;
}

const VOLATILE_FUNCTIONS: ReadonlySet<string> = new Set(['now', 'today', 'uuid', 'random number']);

const functionsOf = memoize(({ source }: MappedTarget): readonly string[] => {
  const tree = readExpression(source);
  return tree.ok ? readsOf(tree.node).functions : [];
});

export function targetsOf(
  scope: ElementContext,
  mapping: VariableMapping | undefined,
): readonly MappedCopy[] {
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

function loopItemOf(scope: ElementContext): readonly LoopItem[] {
  if (!isFlowNode(scope) || scope.element.flowScope.elementType !== 'MULTI_INSTANCE_BODY') return [];
  const { inputElement: name, inputCollection: collection } = scope.element.flowScope.loop;
  if (name === undefined || collection.kind !== 'feel') return [];
  const [sources, links] = [collection.compiled.freeNames, linksOfExpression(collection)];
  return [{ name, isLoopItem: true, expression: collection.text, sources, links }];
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

/**
 * Whether a local variable is out of date, meaning that its input mapping or input collection would now give a different value.
 * For an input mapping, only the parts that come from other variables are compared. Generated IDs and fields added by a worker
 * are ignored.
 */
export function isOutdated(
  { processing }: ElementContext,
  copy: Copy,
  stored: JsonText | undefined,
  computed: JsonText | undefined,
): boolean {
  if (computed === undefined || stored === computed) return false;
  if (copy.isLoopItem) return true;
  const { links, isVolatile } = copy;
  const [one, other] = [treeOf(processing, stored), treeOf(processing, computed)];
  return links.some(({ at, passes }) => (passes || !isVolatile) && one?.at(at)?.text !== other?.at(at)?.text);
}

/**
 * Whether a variable's new value keeps all strings that contain a secret reference. Changing such a string would break the
 * reference, because secrets are resolved only in the exact string that the input mapping wrote (ADR 225).
 */
export function keepsSecrets({ processing, key }: ElementContext, name: string, value: JsonText): boolean {
  const places = processing.state.localVariable(key, name)?.secretPlaces ?? [];
  return places.every(({ path, text }) => stringAt(documentFromEntries([[name, value]]), path) === text);
}
