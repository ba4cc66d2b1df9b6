/** Finds the row of a list from which an instance of a loop has got its item (spec 13 §9.7). */
import type { LoopCharacteristics } from '@grevy/bpmn';
import { FeelContext, type FeelList, type FeelValue, isList, type Lookup } from '@grevy/feel';
import { groupBy } from '@grevy/protocol/group-by';
import type { JsonText } from '@grevy/protocol';
import type { VariablePath } from '@grevy/protocol/variable-path';
import type { ElementContext } from '../elements/element.js';
import { isFlowNode } from '../elements/transitions.js';
import { textOf } from './copies.js';
import { type Link, linksOfExpression } from './links.js';

export interface Row {
  /** Leads to the list. It passes if the loop runs over the list itself, and not over a selection of its rows. */
  readonly link: Link;
  readonly position: number;
}

/** The items of a loop share the lists around it, whose rows are written once. */
const POSITIONS = new WeakMap<FeelList, ReadonlyMap<JsonText | undefined, readonly number[]>>();

/** A `for` expression computes its items, so a row that equals one of them need not be its source. */
function computesItems({ inputCollection: { text } }: LoopCharacteristics): boolean {
  return /\bfor\b/.test(text) && /\breturn\b/.test(text);
}

export function loopOf(scope: ElementContext): LoopCharacteristics | undefined {
  const body = isFlowNode(scope) ? scope.element.flowScope : undefined;
  return body?.elementType === 'MULTI_INSTANCE_BODY' ? body.loop : undefined;
}

/**
 * The loop counter gives the position only as long as the list has kept its length and order. Otherwise the row has to equal the
 * item, and no other row may.
 * @param variables those of the loop's body
 */
export function rowOf(scope: ElementContext, variables: Lookup): Row | undefined {
  const loop = loopOf(scope);
  if (loop?.inputElement === undefined || !isFlowNode(scope) || computesItems(loop)) return undefined;
  const { state } = scope.processing;
  const { loopCounter } = state.instanceOf(scope.key);
  const isReplaced = scope.element.inputMappings?.targets.some(({ name }) => name === loop.inputElement);
  const item = isReplaced === true ? undefined : state.localVariable(scope.key, loop.inputElement)?.value;
  const rows = linksOfExpression(loop.inputCollection).flatMap((link): readonly Row[] => {
    const list = link.at.length === 0 ? listAt(link.source, variables) : undefined;
    if (list === undefined) return [];
    const own = { link, position: loopCounter };
    const isCounted =
      link.passes && list.length === state.instanceOf(scope.value.flowScopeKey).loopCardinality;
    if (isCounted && (item === undefined || textOf(scope, list[loopCounter - 1]) === item)) return [own];
    const positions = item === undefined ? [] : (positionsIn(scope, list).get(item) ?? []);
    if (positions.length === 0) return isCounted ? [own] : [];
    return positions.map((position) => ({ link, position }));
  });
  const [first] = rows;
  const isUnique = rows.every(
    ({ link, position }) => position === first?.position && link.source.join() === first.link.source.join(),
  );
  return isUnique ? first : undefined;
}

export function listAt([name, ...fields]: VariablePath, variables: Lookup): FeelList | undefined {
  const value = fields.reduce<FeelValue | undefined>(
    (outer, field) => (outer instanceof FeelContext ? outer.get(String(field)) : undefined),
    variables(name),
  );
  return value !== undefined && isList(value) ? value : undefined;
}

export function positionsIn(
  scope: ElementContext,
  list: FeelList,
): ReadonlyMap<JsonText | undefined, readonly number[]> {
  const positions =
    POSITIONS.get(list) ??
    groupBy(
      list.map((_, index) => index + 1),
      (position) => textOf(scope, list[position - 1]),
    );
  POSITIONS.set(list, positions);
  return positions;
}
