/** Restores the tokens that wait at joins, and adds up the flows that two files have seen. */
import type { Tables } from '../../projection/tables.js';
import { currentId } from '../../restoring/older-file/merge-statements.js';
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { RunningElement } from '../../restoring/running-state.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import { textOf } from './joins.js';
import type { SequenceFlowTables } from './row.js';

export const SEQUENCE_FLOW_RESTORING: Restoring<SequenceFlowTables> = {
  fromState: 'The engine knows only the tokens that wait at joins, and those are a column of their scope.',
  olderRows: {
    takenFlows: HISTORY,
    flowCounts: { kind: 'counters', rows: 'SELECT element, sum(taken) FROM takenFlows GROUP BY 1' },
  },
  // If the current file first saw the flow after the older file's last record, the two have counted different tokens.
  completeRows: (database) =>
    database.exec(`
      UPDATE main.takenFlows AS n SET since = o.since, taken = CASE
        WHEN n.since > (SELECT position FROM older.partitions WHERE id = o.instance / ${KEYS_PER_PARTITION}) THEN n.taken + o.taken
        ELSE max(n.taken, o.taken) END
      FROM older.takenFlows o
      WHERE n.instance = o.instance AND n.element = ${currentId('elements', 'element')} AND o.since < n.since`),
};

/** The column `tokens` of a running scope. */
export function tokensOf({ elements }: Tables, { value, waitingTokens }: RunningElement): string | null {
  const flows = waitingTokens.map(
    ({ sequenceFlowId, count }) =>
      [elements.idOf(value.processDefinitionKey, sequenceFlowId), count] as const,
  );
  return textOf(new Map(flows));
}
