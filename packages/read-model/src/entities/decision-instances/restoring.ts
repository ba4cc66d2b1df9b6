/**
 * Restores evaluated decisions after a gap in the history. The engine's state does not keep evaluated decisions, so they can only
 * be copied from an older database file of the read model.
 */
import { ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { DecisionInstanceTables } from './row.js';

export const DECISION_INSTANCE_RESTORING: Restoring<DecisionInstanceTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { decisionInstances: { kind: 'history', hasOwnKey: true } },
};
