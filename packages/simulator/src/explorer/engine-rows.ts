/** Reads a table of the engine's state across all partitions. */
import type { EngineState } from '@grevy/engine';
import type { Key } from '@grevy/protocol';
import type { Product } from './product.js';

export type TableOf<Row> = (state: EngineState) => { entries(): Iterable<readonly [number, Row]> };

export function rowsOf<Row>(product: Product, tableOf: TableOf<Row>): (Row & { readonly key: Key })[] {
  return product.partitionIds.flatMap((partitionId) =>
    [...tableOf(product.stateOf(partitionId)).entries()].map(([key, row]) => ({ ...row, key: key as Key })),
  );
}
