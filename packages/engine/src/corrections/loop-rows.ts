/** Finds the row of a list from which an instance of a loop has got its item (spec 13 §9.7). */
import type { LoopCharacteristics } from '@grevy/bpmn';
import { FeelContext, type FeelList, type FeelValue, isList, type Lookup } from '@grevy/feel';
import { type ChainStep, type Node, readExpression } from '@grevy/feel/syntax';
import { groupBy } from '@grevy/protocol/group-by';
import { type JsonText, memoize } from '@grevy/protocol';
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

/** These functions return unchanged rows of their first argument. */
const SELECTING_FUNCTIONS = new Set(['assert', 'distinct values', 'remove', 'reverse', 'sort', 'sublist']);
/** These functions return unchanged rows of all their arguments. */
const JOINING_FUNCTIONS = new Set(['concatenate', 'get or else', 'union']);

/** Whether each item is a row of a variable. Any other expression computes its items, which may equal a row by chance. */
function selectsRows(node: Node): boolean {
  if (node.kind === 'variable') return true;
  if (node.kind === 'list') return node.items.length === 0;
  if (node.kind === 'if') return selectsRows(node.consequence) && selectsRows(node.alternative);
  if (node.kind === 'chain') {
    const firstFilter = node.base.kind === 'variable' ? node.steps.findIndex(isFilter) : 0;
    return firstFilter < 0 || (selectsRows(node.base) && node.steps.slice(firstFilter).every(isFilter));
  }
  if (node.kind !== 'call' || node.arguments.kind !== 'positional') return false;
  const { values } = node.arguments;
  if (JOINING_FUNCTIONS.has(node.name)) return values.every(selectsRows);
  return SELECTING_FUNCTIONS.has(node.name) && values.slice(0, 1).every(selectsRows);
}

function isFilter({ kind }: ChainStep): boolean {
  return kind === 'filter';
}

const linksToRowsOf = memoize(({ inputCollection }: LoopCharacteristics): readonly Link[] => {
  const tree = readExpression(inputCollection.text);
  return tree.ok && selectsRows(tree.node) ? linksOfExpression(inputCollection) : [];
});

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
  if (loop?.inputElement === undefined || !isFlowNode(scope)) return undefined;
  const { state } = scope.processing;
  const { loopCounter } = state.instanceOf(scope.key);
  const isReplaced = scope.element.inputMappings?.targets.some(({ name }) => name === loop.inputElement);
  const item = isReplaced === true ? undefined : state.localVariable(scope.key, loop.inputElement)?.value;
  const rows = linksToRowsOf(loop).flatMap((link): readonly Row[] => {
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
