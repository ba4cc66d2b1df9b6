/**
 * Indexes a list that is filtered again and again by an equality, as in `prices[code = line.sku]` (ADR 20). The index only skips
 * rows for which the equality is false without a warning. The filter still evaluates all other rows, in their order.
 */
import type { Node } from '../ast.js';
import { BYTES } from '../costs.js';
import { EFFECTS } from '../effects.js';
import { EQUALITY_INDEX } from '../limits.js';
import { chargeMapAccess, hold, spend } from '../meter.js';
import { Slot } from '../reuse-store.js';
import { INPUT_VARIABLE, type Scope } from '../scope.js';
import { contentKey } from '../values/equality.js';
import { FeelContext, isNumber, type FeelList, type FeelValue } from '../values/value.js';
import type { Positions } from './chain.js';
import type { Compile, Evaluator } from './evaluator.js';
import { freeNamesOf } from './free-names.js';

/** One way to read an equality: one side is a path in the row, and the other side is the value that is searched for. */
interface Search {
  readonly path: readonly string[];
  readonly value: Evaluator;
  /** All names in the searched value. A row that shadows one of them is not indexed. */
  readonly names: readonly string[];
}

type Kind = 'null' | 'boolean' | 'string' | 'number';

interface Index {
  readonly search: Search;
  /** The position of the first indexed row. */
  readonly first: number;
  readonly byKey: ReadonlyMap<string | undefined, readonly number[]>;
  /** The rows that are not indexed have no kind. */
  readonly byKind: ReadonlyMap<Kind | undefined, readonly number[]>;
}

/** Returns the function that chooses the rows to evaluate, if the filter is an equality or begins with `equality and`. */
export function indexedPositions(filter: Node, compile: Compile): Positions | undefined {
  const equality = filter.kind === 'and' ? filter.operands[0] : filter;
  if (equality?.kind !== 'comparison' || equality.operator !== '=') return undefined;
  const { left, right } = equality;
  const searches = [searchOf(left, right, compile), searchOf(right, left, compile)].flatMap((it) => it ?? []);
  const slot = new Slot<{
    readonly list: FeelList;
    readonly scans: number;
    readonly index?: Index | undefined;
  }>();
  return (list, scope) => {
    if (list.length < EQUALITY_INDEX.minRows) return list.keys();
    const { reused } = scope.state;
    const kept = reused.get(slot);
    if (kept?.list === list && kept.index !== undefined) return candidates(list, kept.index, scope);
    const scans = kept?.list === list ? kept.scans + 1 : 1;
    const index = scans === EQUALITY_INDEX.scansBefore ? firstIndex(list, searches) : undefined;
    reused.set(slot, { list, scans, index });
    return list.keys();
  };
}

function searchOf(key: Node, value: Node, compile: Compile): Search | undefined {
  const { base, steps } = key.kind === 'chain' ? key : { base: key, steps: [] };
  const fields = steps.flatMap((step) => (step.kind === 'path' ? step.name : []));
  if (base.kind !== 'variable' || fields.length < steps.length) return undefined;
  const names = new Set([INPUT_VARIABLE]);
  const onNode = (node: Node) => (node.kind === 'variable' || node.kind === 'call') && names.add(node.name);
  freeNamesOf([value], { onNode });
  return { path: [base.name, ...fields], value: compile(value), names: [...names] };
}

function firstIndex(list: FeelList, searches: readonly Search[]): Index | undefined {
  for (const search of searches) {
    const byKey = new Map<string | undefined, number[]>();
    const byKind = new Map<Kind | undefined, number[]>();
    let first: number | undefined;
    for (const [position, row] of list.entries()) {
      spend(1 + search.names.length);
      hold(BYTES.list);
      const value = search.names.some((name) => shadows(row, name)) ? undefined : valueAt(row, search.path);
      const kind = kindOf(value);
      append(byKind, kind, position);
      if (value === undefined || kind === undefined) continue;
      append(byKey, keyOf(value, byKey.size), position);
      first ??= position;
    }
    if (first !== undefined) return { search, first, byKey, byKind };
  }
  return undefined;
}

/** Yields the positions of the rows to evaluate. The filter evaluates each row before it asks for the next position. */
function* candidates(list: FeelList, index: Index, scope: Scope): Iterable<number> {
  const { search, first, byKey, byKind } = index;
  for (let position = 0; position < first; position++) yield position;
  const effects = (): number => EFFECTS.unrepeatable + scope.state.warnings.all.length;
  const effectsBefore = effects();
  yield first;
  // That row has evaluated the searched value. If this left no trace, then one more evaluation leaves none either.
  const value = effects() === effectsBefore ? search.value(scope) : undefined;
  const kind = kindOf(value);
  if (value === undefined || kind === undefined) {
    for (let position = first + 1; position < list.length; position++) yield position;
    return;
  }
  const groups = [byKey.get(keyOf(value, byKey.size)) ?? []];
  for (const [other, positions] of byKind) {
    // Comparing different kinds gives a warning, unless one of them is null.
    if (other === undefined || (other !== kind && other !== 'null' && kind !== 'null'))
      groups.push(positions);
  }
  yield* groups
    .flat()
    .filter((position) => position > first)
    .sort((a, b) => a - b);
}

function shadows(row: FeelValue, name: string): boolean {
  if (name === 'item') return true;
  return row instanceof FeelContext && (row.get(name) !== undefined || row.functions(name).length > 0);
}

/** Returns the value at a path, or undefined if the row alone does not determine it. */
function valueAt(row: FeelValue, path: readonly string[]): FeelValue | undefined {
  let value: FeelValue | undefined = row;
  for (const [depth, name] of path.entries()) {
    const entry: FeelValue | undefined = value instanceof FeelContext ? value.get(name) : undefined;
    value = entry === undefined && depth === 0 && name === 'item' ? row : entry;
    if (value === undefined) break;
  }
  return value;
}

function kindOf(value: FeelValue | undefined): Kind | undefined {
  if (value === null) return 'null';
  if (typeof value === 'string') return 'string';
  if (typeof value === 'boolean') return 'boolean';
  return isNumber(value) ? 'number' : undefined;
}

function keyOf(value: FeelValue, keys: number): string | undefined {
  const key = contentKey(value);
  chargeMapAccess(key ?? '', keys);
  return key;
}

function append<Key>(groups: Map<Key, number[]>, key: Key, position: number): void {
  const group = groups.get(key);
  if (group === undefined) groups.set(key, [position]);
  else group.push(position);
}
