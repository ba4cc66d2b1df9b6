/** The COLLECT hit policy returns the outputs of all matching rules as a list, or combines them with an aggregator. */
import type { Aggregator } from '../aggregation/aggregator.js';
import type { HitPolicy } from './hit-policy.js';
import { RULE_ORDER } from './rule-order.js';

export const COLLECT: HitPolicy = RULE_ORDER;

/** COLLECT with an aggregator, for tables with one output column. */
export function collectWith(aggregator: Aggregator): HitPolicy {
  return {
    firstMatchOnly: false,
    decide(outputs) {
      return aggregator(outputs.map((output) => output.result()));
    },
  };
}
