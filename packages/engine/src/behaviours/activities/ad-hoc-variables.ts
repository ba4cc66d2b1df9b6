/** The local variables of an ad-hoc sub-process: the descriptions of its elements, and its output collection (spec 30 §4.3, §4.4). */
import type { AdHocSubProcess } from '@grevy/bpmn';
import { fromJson } from '@grevy/feel';
import { JsonList } from '@grevy/protocol';
import type { ElementContext } from '../../elements/element.js';
import { Failure, invariant, isFailure } from '../../failure.js';
import { MAX_AD_HOC_OUTPUT_ITEMS } from '../../limits.js';
import { listOf } from '../../state/variable.js';
import { evaluate, evaluationContextOf, type EvaluationContext } from '../variables/expressions.js';
import { storedTypeOf } from './loop-output.js';
import { resultText } from '../variables/result-text.js';
import { setListItem, setLocalVariable } from '../variables/variables.js';

export const ELEMENTS_VARIABLE = 'adHocSubProcessElements';
const EMPTY_LIST = JsonList.textOfNulls(0);

export function createAdHocVariables(context: ElementContext<AdHocSubProcess>): void {
  const { processing, element, key, value } = context;
  describeElements(context);
  if (element.output !== undefined)
    setLocalVariable(processing, key, value, element.output.collection, EMPTY_LIST);
}

export function describeElements(context: ElementContext<AdHocSubProcess>): void {
  const { processing, element, key, value } = context;
  const descriptions = resultText(context, element.elementDescriptions, 'EXTRACT_VALUE_ERROR');
  invariant(!isFailure(descriptions), 'Expected the descriptions of the elements to fit into a variable');
  setLocalVariable(processing, key, value, ELEMENTS_VARIABLE, descriptions);
}

/** The output collection of an ad-hoc sub-process with one item added. The variable is not changed until `write` is called. */
export interface NextOutput {
  /** The variables of the sub-process, including the extended collection. */
  readonly evaluationContext: EvaluationContext;
  write(): void;
}

/**
 * Evaluates the `outputElement` expression of an ad-hoc sub-process for a child that completes. The result is added to the output
 * collection only when the caller calls `write`.
 * @param child the inner instance or event sub-process that completes
 */
export function nextOutput(
  context: ElementContext<AdHocSubProcess>,
  child: ElementContext,
): NextOutput | Failure {
  const { processing, element, key, value } = context;
  const scope = evaluationContextOf(processing, key);
  if (element.output === undefined) return { evaluationContext: scope, write: () => undefined };
  const { collection } = element.output;
  const result = evaluate(processing, element.output.element, child.key);
  if (isFailure(result)) return result;
  const item = resultText(context, result.value, 'EXTRACT_VALUE_ERROR');
  if (isFailure(item)) return item;
  const variable = processing.state.localVariable(key, collection);
  const list = variable && listOf(variable);
  const fail = (problem: string) =>
    new Failure(
      'EXTRACT_VALUE_ERROR',
      `Unable to append an item to output collection '${collection}' because ${problem}`,
      key,
    );
  if (variable === undefined || list === undefined) {
    return fail(
      `the type of the output collection is: ${storedTypeOf(variable?.value)}. ` +
        'This may happen when multiple BPMN elements write to the same variable.',
    );
  }
  if (list.size >= MAX_AD_HOC_OUTPUT_ITEMS) {
    return fail(
      `it has ${MAX_AD_HOC_OUTPUT_ITEMS} items already (MAX_AD_HOC_OUTPUT_ITEMS). ` +
        'Check why the ad-hoc sub-process does not complete, or remove items from the variable.',
    );
  }
  const longer = list.with(list.size, item);
  const lookup = (name: string) => (name === collection ? fromJson(longer.text) : scope.lookup(name));
  return {
    evaluationContext: { lookup, runtime: scope.runtime },
    write: () => setListItem(processing, value, variable, longer, list.size),
  };
}
