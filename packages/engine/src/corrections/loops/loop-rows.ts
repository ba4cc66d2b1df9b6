/**
 * Lists the items that a multi-instance loop has finished, is running and has yet to start (spec 13 §9.7). A `Row` is such an
 * item together with its place in an input list.
 */
import type { LoopCharacteristics, MultiInstanceBody } from '@grevy/bpmn';
import { FeelContext, type FeelValue, isList, type Lookup } from '@grevy/feel';
import { type Node, readExpression } from '@grevy/feel/syntax';
import { JSON_NULL, type JsonText, type Key, memoize } from '@grevy/protocol';
import type { VariablePath } from '@grevy/protocol/variable-path';
import { itemsOf } from '../../behaviours/activities/loop-input.js';
import type { ElementContext } from '../../elements/element.js';
import { isFailure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { textOf, valueOf } from '../copies.js';
import { parsedVariablesOf } from '../parsed-variables.js';
import { areInPlace, indexesOfEqualRows } from './equal-rows.js';

export type Body = ElementContext<MultiInstanceBody>;

export interface Row {
  readonly text: JsonText;
  /** The path of the list that contains the row. It is undefined if the loop's collection expression computes the row. */
  readonly list: VariablePath | undefined;
  /** The item's position in `list`, counted from 1. Without a `list`, it is the position in the loop's collection. */
  readonly position: number;
}

export interface Listing {
  /**
   * The items of each list variable that the input collection draws from. An extra list at the end holds the items that the
   * collection's expression creates itself.
   */
  readonly lists: readonly (readonly Row[])[];
  /**
   * The items of `lists` that the input collection contains, in the collection's order. Its expression may filter or sort the
   * lists.
   */
  readonly selected: readonly Row[];
}

/** The item of one iteration of a multi-instance activity. */
export interface Item {
  /** The value that the iteration has or will get. It differs from its row if one of them has changed since the loop began. */
  readonly text: JsonText;
  /** The row from which the item was taken, or undefined if the lists have changed too much to find it. */
  readonly row: Row | undefined;
  /** Whether the row equals the item, or is the only one that does not. Otherwise the two merely have the same position. */
  readonly isCertain: boolean;
  readonly phase: 'finished' | 'running' | 'waiting';
}

export interface LoopRows extends Listing {
  /** The items in the order of the loop counter. */
  readonly items: readonly Item[];
}

/** The FEEL functions whose result consists of unchanged items from their first argument. */
const SELECTING_FUNCTIONS = new Set(['assert', 'distinct values', 'remove', 'reverse', 'sort', 'sublist']);
/** The FEEL functions whose result consists of unchanged items from any of their list arguments. */
const JOINING_FUNCTIONS = new Set(['concatenate', 'get or else', 'union']);

/**
 * Returns the variable paths of the lists from which an expression takes unchanged items. An undefined entry means that the
 * expression also computes items of its own.
 */
function listsIn(node: Node): readonly (VariablePath | undefined)[] {
  if (node.kind === 'variable') return [[node.name]];
  if (node.kind === 'list' && node.items.length === 0) return [];
  if (node.kind === 'if') return [node.consequence, node.alternative].flatMap(listsIn);
  if (node.kind === 'chain') {
    const fields = node.steps.flatMap((step) => (step.kind === 'path' ? step.name : []));
    if (fields.length === 0) return listsIn(node.base);
    const endsWithFilters = node.steps.slice(fields.length).every(({ kind }) => kind === 'filter');
    return [node.base.kind === 'variable' && endsWithFilters ? [node.base.name, ...fields] : undefined];
  }
  if (node.kind !== 'call' || node.arguments.kind !== 'positional') return [undefined];
  const { values } = node.arguments;
  if (JOINING_FUNCTIONS.has(node.name)) return values.flatMap(listsIn);
  return SELECTING_FUNCTIONS.has(node.name) ? values.slice(0, 1).flatMap(listsIn) : [undefined];
}

const listPathsOf = memoize(({ inputCollection }: LoopCharacteristics): readonly VariablePath[] => {
  const tree = readExpression(inputCollection.text);
  const paths = tree.ok ? listsIn(tree.node) : [];
  if (!paths.every((path) => path !== undefined)) return [];
  return [...new Map(paths.map((path) => [JSON.stringify(path), path])).values()];
});

/** Whether each item has a fixed origin: a row of a list, a number from a fixed start, or an entry of a list in the model. */
export function keepsPositions({ inputCollection }: LoopCharacteristics): boolean {
  const isPath = (node: Node): boolean =>
    node.kind === 'chain'
      ? isPath(node.base) && node.steps.every(({ kind }) => kind === 'path')
      : node.kind === 'variable';
  const tree = readExpression(inputCollection.text);
  if (!tree.ok) return false;
  if (tree.node.kind !== 'for') return tree.node.kind === 'list' || isPath(tree.node);
  return tree.node.iterators.every(({ source }) =>
    source.kind === 'values' ? isPath(source.list) : source.from.kind === 'literal',
  );
}

export function listingOf(body: Body, variables: Lookup): Listing {
  const { loop } = body.element;
  const rowsOf = (value: FeelValue | undefined, list?: VariablePath): readonly Row[] =>
    (value !== undefined && isList(value) ? value : []).map((row, index) => ({
      text: textOf(body, row) ?? JSON_NULL,
      list,
      position: index + 1,
    }));
  const fieldOf = (value: FeelValue | undefined, field: string | number) =>
    value instanceof FeelContext ? value.get(String(field)) : undefined;
  const lists = listPathsOf(loop).map((path) =>
    rowsOf(path.slice(1).reduce(fieldOf, variables(path[0])), path),
  );
  const unselected = Map.groupBy(lists.flat().reverse(), ({ text }) => text);
  const { inputCollection: collection } = loop;
  const items = rowsOf(collection.kind === 'feel' ? valueOf(body, collection.compiled, variables) : null);
  const selected = items.map((item) => unselected.get(item.text)?.pop() ?? item);
  return { lists: [...lists, selected.filter(({ list }) => list === undefined)], selected };
}

/**
 * Caches the items of each multi-instance activity, by the key of its body, while one command is processed. The items are listed
 * before the command writes anything, so they reflect the state before it.
 */
const rowsByBody = memoize((_processing: Processing) => new Map<Key, LoopRows>());

export function loopRowsOf(body: Body): LoopRows {
  const known = rowsByBody(body.processing);
  const rows = known.get(body.key) ?? listRows(body);
  known.set(body.key, rows);
  return rows;
}

/**
 * Finds the row of each item. A worker may have changed a list since the loop began, so an item is looked up by its exact value.
 * The other items get the rows at their positions, but only if no row is seen to have moved.
 */
function listRows(body: Body): LoopRows {
  const { processing, element, key } = body;
  const { state } = processing;
  const { loopCounter, loopCardinality } = state.instanceOf(key);
  const { inputElement = '', isSequential } = element.loop;
  const listing = listingOf(body, parsedVariablesOf(processing, key));
  const { selected } = listing;
  const stored = storedItemsOf(body);
  const children = new Map(Array.from(state.childrenOf(key), (child) => [child.loopCounter - 1, child]));
  const isOverwritten = element.innerActivity.inputMappings?.targets.some(
    ({ name }) => name === inputElement,
  );
  const length = stored?.length ?? (isSequential ? Math.max(selected.length, loopCounter) : loopCardinality);
  // A loop without stored items knows only the items of its running iterations.
  const texts = Array.from({ length }, (_, index) => {
    const child = isOverwritten === true ? undefined : children.get(index);
    return stored?.[index] ?? (child && state.localVariable(child.key, inputElement)?.value);
  });

  const rows = [...new Set([...selected, ...listing.lists.flat()])];
  const found = indexesOfEqualRows(
    texts,
    rows.map(({ text }) => text),
  );
  const taken = new Set(found);
  const changed = texts.filter((text, index) => text !== undefined && found[index] === undefined).length;
  const goesByPosition =
    selected.length === (stored?.length ?? loopCardinality) &&
    areInPlace(found) &&
    (changed <= 1 || keepsPositions(element.loop));
  const items = texts.map((text, index): Item => {
    const isInPlace = text === undefined ? !taken.has(index) : goesByPosition;
    const row = rows[found[index] ?? -1] ?? (isInPlace ? selected[index] : undefined);
    const isCertain = found[index] !== undefined || (goesByPosition && changed <= 1);
    const isRunning = (children.get(index)?.state ?? 'ELEMENT_COMPLETING') !== 'ELEMENT_COMPLETING';
    const phase = isRunning ? 'running' : index < loopCounter ? 'finished' : 'waiting';
    return { text: text ?? row?.text ?? JSON_NULL, row, isCertain, phase };
  });
  return { ...listing, items };
}

/** Returns the stored items, or undefined for a loop that evaluates its collection at each step (spec 30 §14). */
function storedItemsOf(body: Body): readonly JsonText[] | undefined {
  const items = body.processing.state.inputCollections.has(body.key) ? itemsOf(body, body.key) : undefined;
  if (items === undefined || isFailure(items)) return undefined;
  const texts = Array.from({ length: items.length }, (_, index) => items.textAt(index));
  return texts.map((text) => (isFailure(text) ? JSON_NULL : text));
}

/** Returns the variable path of the list item that an inner instance of a multi-instance loop processes. */
export function rowPathOf(body: ElementContext | undefined, key: Key): VariablePath | undefined {
  if (body?.element.elementType !== 'MULTI_INSTANCE_BODY') return undefined;
  const { items } = loopRowsOf({ ...body, element: body.element });
  return pathOfItem(items[body.processing.state.instanceOf(key).loopCounter - 1]);
}

/** Returns the path of an item's row, or undefined if no list has that row. */
export function pathOfItem(item: Item | undefined): VariablePath | undefined {
  const row = item?.row;
  return row?.list && [...row.list, row.position];
}
