/**
 * Checks that replaying a log's events from the beginning gives the same state that the leader has reached by processing
 * commands.
 */
import type { EngineState } from '@grevy/engine';
import { type Oracle, Violation } from '../oracle.js';
import type { Product } from '../product.js';

export function replayOracle(product: Product): Oracle {
  return {
    inspect() {
      for (const id of product.partitionIds) compare(product.stateOf(id), product.replayedStateOf(id));
    },
  };
}

function compare(leader: EngineState, replayed: EngineState): void {
  const replayedTables = replayed.tables.dump();
  for (const [table, entities] of leader.tables.dump()) {
    const others = replayedTables.get(table);
    for (const key of new Set([...entities.keys(), ...(others?.keys() ?? [])])) {
      const [own, other] = [entities.get(key), others?.get(key)];
      if (own !== undefined && other !== undefined && Buffer.compare(own, other) === 0) continue;
      const problem =
        own === undefined
          ? 'only the replay has it'
          : other === undefined
            ? 'only the leader has it'
            : 'it differs';
      throw new Violation(
        `replay gives the same table ${table}`,
        `key ${key} of partition ${leader.partitionId}: ${problem}`,
      );
    }
  }
}
