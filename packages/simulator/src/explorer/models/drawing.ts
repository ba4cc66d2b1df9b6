/** The context for generating one random process. */
import type { Dice } from '../dice.js';
import type { ProcessGraph } from './process-graph.js';

export interface Drawing {
  readonly dice: Dice;
  readonly graph: ProcessGraph;
  /** The IDs of the processes that this one may call. */
  readonly callableIds: readonly string[];
  /** Whether the generated model may use features that are newer than Zeebe 8.3. */
  readonly isModern: boolean;
}
