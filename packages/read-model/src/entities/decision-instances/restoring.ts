/**
 * Restores evaluated decisions after a gap in the history. They are not in the engine's state, so they can come only from an
 * older file.
 */
import { ONLY_HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { DecisionInstanceTables } from './row.js';

export const DECISION_INSTANCE_RESTORING: Restoring<DecisionInstanceTables> = {
  fromState: ONLY_HISTORY,
  olderRows: { decisionInstances: { kind: 'history', hasOwnKey: true } },
};
