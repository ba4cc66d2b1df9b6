/**
 * Lists the items that a multi-instance loop has finished, is running and has yet to start (spec 13 §9.7). A `Row` is such an
 * item together with its place in an input list.
 */
import type { LoopCharacteristics, MultiInstanceBody } from '@grevy/bpmn';
import { FeelContext, type FeelValue, isList, type Lookup } from '@grevy/feel';
import { type Node, readExpression } from '@grevy/feel/syntax';
import { JSON_NULL, type JsonText, type Key, memoize } from '@grevy/protocol';
import { groupBy } from '@grevy/protocol/group-by';
import type { VariablePath } from '@grevy/protocol/variable-path';
import { itemsOf } from '../../behaviours/activities/loop-input.js';
import type { ElementContext } from '../../elements/element.js';
import { isFailure } from '../../failure.js';
import type { Processing } from '../../kernel/processing.js';
import { textOf, valueOf } from '../copies.js';
import { parsedVariablesOf } from '../parsed-variables.js';
import { successorsOf } from './row-identity.js';

export type Body = ElementContext<MultiInstanceBody>;

export interface Row {
  readonly text: JsonText;
  /**
   * The variable path of the list that contains the item. It is undefined if the loop's collection expression computes the item,
   * or if the list no longer contains it.
   */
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

/**
 * The item of one iteration of a multi-instance activity. `row` identifies the item in the current input list, and `text` is the
 * value that the iteration gets. That value may be outdated if the activity has stored its own copy of the collection.
 */
export interface Item<OfRow = Row> {
  readonly row: OfRow;
  readonly text: JsonText;
}

export interface LoopRows extends Listing {
  readonly items: readonly Item[];
  /** The list item that each unfinished inner instance of the loop processes, by element instance key. */
  readonly instances: ReadonlyMap<Key, Row>;
  readonly finished: readonly Row[];
  /** The list items that are still running or stored in the loop, but that the input lists no longer contain. */
  readonly lost: ReadonlySet<Row>;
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

export const listPathsOf = memoize(({ inputCollection }: LoopCharacteristics): readonly VariablePath[] => {
  const tree = readExpression(inputCollection.text);
  const paths = tree.ok ? listsIn(tree.node) : [];
  if (!paths.every((path) => path !== undefined)) return [];
  return [...new Map(paths.map((path) => [JSON.stringify(path), path])).values()];
});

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
  const unselected = groupBy(lists.flat().reverse(), ({ text }) => text);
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
 * Lists the items of a multi-instance loop, each with its position in the list variable that it came from. That variable may have
 * changed since the loop started, so each item is searched for in its current value.
 */
function listRows(body: Body): LoopRows {
  const { processing, element, key } = body;
  const { state } = processing;
  const { loopCounter, loopCardinality } = state.instanceOf(key);
  const { inputElement, isSequential } = element.loop;
  const listing = listingOf(body, parsedVariablesOf(processing, key));
  const { selected } = listing;
  const stored = storedItemsOf(body);
  const children = [...state.childrenOf(key)];
  const isOverwritten = element.innerActivity.inputMappings?.targets.some(
    ({ name }) => name === inputElement,
  );
  const texts: (JsonText | undefined)[] = stored?.slice() ?? Array.from({ length: loopCounter });
  for (const { key: childKey, loopCounter: position } of children) {
    const own = isOverwritten === true ? undefined : state.localVariable(childKey, inputElement ?? '')?.value;
    texts[position - 1] = own ?? stored?.[position - 1] ?? selected[position - 1]?.text;
  }

  const all = [...new Set([...selected, ...listing.lists.flat()])];
  const pairsByPosition = selected.length === loopCardinality;
  const successors = successorsOf(
    all.map(({ text }) => text),
    texts,
    { pairsByPosition },
  );
  const found = new Map(all.map((row, index) => [successors[index]?.index, row]));
  const lost = new Set<Row>();
  const rowAt = (index: number): Row => {
    const row = found.get(index) ?? { text: texts[index] ?? JSON_NULL, list: undefined, position: index + 1 };
    if (!found.has(index)) lost.add(row);
    found.set(index, row);
    return row;
  };
  const items =
    stored?.map((text, index) => ({ row: rowAt(index), text })) ??
    selected.map((row) => ({ row, text: row.text }));
  const instances = new Map(children.map((child) => [child.key, rowAt(child.loopCounter - 1)]));
  const running = new Set(
    children.flatMap((child) => (child.state === 'ELEMENT_COMPLETING' ? [] : instances.get(child.key))),
  );
  // In a sequential loop, the items before the running item count as finished. The loop counter alone cannot tell which those
  // are, because a correction of the list may have moved the running item to an earlier index.
  const current = isSequential ? items.findIndex(({ row }) => running.has(row)) : -1;
  const passed = items.slice(0, current < 0 ? loopCounter : Math.min(current, loopCounter - 1));
  const finished = passed.map(({ row }) => row).filter((row) => !running.has(row));
  return { ...listing, items, instances, finished, lost };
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
  const row = loopRowsOf({ ...body, element: body.element }).instances.get(key);
  return row?.list && [...row.list, row.position];
}
