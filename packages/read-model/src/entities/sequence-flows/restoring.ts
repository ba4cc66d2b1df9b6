/**
 * Restores the tokens that wait at joins, and merges the counts of taken sequence flows from an older read model file into the
 * current one.
 */
import type { Tables } from '../../projection/tables.js';
import { currentId } from '../../restoring/older-file/merge-statements.js';
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { RunningElement } from '../../restoring/running-state.js';
import { KEYS_PER_PARTITION } from '../../storage/column-values.js';
import { textOf } from './waiting-tokens.js';
import type { SequenceFlowTables } from './row.js';

const OLDER_POSITION = `(SELECT position FROM older.partitions WHERE id = o.instance / ${KEYS_PER_PARTITION})`;

const TAKEN_LATER = `(SELECT coalesce(sum(taken), 0) FROM main.flowsAfterGaps later
  WHERE later.instance = n.instance AND later.element = n.element AND later.since > ${OLDER_POSITION})`;

/**
 * The SQL condition that the older database file reaches into a gap in the current file's history. If the older file ends before
 * the first gap, the current file already has all of its sequence flow counts.
 */
const REACHES_GAP = `EXISTS (SELECT 1 FROM main.historyGaps
  WHERE partition = o.instance / ${KEYS_PER_PARTITION} AND fromPosition < ${OLDER_POSITION})`;

export const SEQUENCE_FLOW_RESTORING: Restoring<SequenceFlowTables> = {
  fromState: 'The engine knows only the tokens that wait at joins, and those are a column of their scope.',
  olderRows: {
    takenFlows: HISTORY,
    flowsAfterGaps: HISTORY,
    flowCounts: { kind: 'counters', rows: 'SELECT element, sum(taken) FROM takenFlows GROUP BY 1' },
  },
  // Merges how often each sequence flow was taken according to the older and the current database file. If the current file's
  // count begins after the older file's last record, the two counts are added. Otherwise they overlap, so only the tokens after
  // that record are added to the older count.
  completeRows: (database) =>
    database.exec(`
      UPDATE main.takenFlows AS n SET since = min(n.since, o.since), taken = CASE
        WHEN n.since > ${OLDER_POSITION} THEN n.taken + o.taken
        ELSE max(n.taken, o.taken + ${TAKEN_LATER}) END
      FROM older.takenFlows o
      WHERE n.instance = o.instance AND n.element = ${currentId('elements', 'element')}
        AND (o.since < n.since OR ${REACHES_GAP})`),
};

/** Returns the value of the column `tokens` for a running scope: the number of waiting tokens on each sequence flow. */
export function tokensOf({ elements }: Tables, { value, waitingTokens }: RunningElement): string | null {
  const flows = waitingTokens.map(
    ({ sequenceFlowId, count }) =>
      [elements.idOf(value.processDefinitionKey, sequenceFlowId), count] as const,
  );
  return textOf(new Map(flows));
}
