/** Reads a table of the engine's state across all partitions. */
import type { EngineState } from '@grevy/engine';
import type { Key } from '@grevy/protocol';
import type { Product } from './product.js';

export type TableOf<Row> = (state: EngineState) => { entries(): Iterable<readonly [number, Row]> };

type KeyedRow<Row> = Row & { readonly key: Key };

/** Returns the rows of a table from the state of all partition leaders. It is meant for oracles. */
export function rowsOf<Row>(product: Product, tableOf: TableOf<Row>): KeyedRow<Row>[] {
  return product.partitionIds.flatMap((id) => rowsIn(product.stateOf(id), tableOf));
}

/**
 * Returns the rows of a table from a state that was replayed from the logs. The generators of scenario steps use this, because
 * they must not read a leader's own state (see `Product.replayedStateOf`).
 */
export function replayedRowsOf<Row>(product: Product, tableOf: TableOf<Row>): KeyedRow<Row>[] {
  return product.partitionIds.flatMap((id) => rowsIn(product.replayedStateOf(id), tableOf));
}

function rowsIn<Row>(state: EngineState, tableOf: TableOf<Row>): KeyedRow<Row>[] {
  return [...tableOf(state).entries()].map(([key, row]) => ({ ...row, key: key as Key }));
}
