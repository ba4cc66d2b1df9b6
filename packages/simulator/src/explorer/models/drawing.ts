/** What is known while one process is drawn. */
import type { Dice } from '../dice.js';
import type { ProcessGraph } from './process-graph.js';

export interface Drawing {
  readonly dice: Dice;
  readonly graph: ProcessGraph;
  /** The IDs of the processes that this one may call. */
  readonly callableIds: readonly string[];
  /** If false, the model has only what Zeebe 8.3 executes, and gets the first semantics level. */
  readonly isModern: boolean;
}
