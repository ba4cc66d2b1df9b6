/** Restores running element instances. An instance that has ended in a gap is terminated with an unknown outcome. */
import { BPMN_ELEMENT_TYPES } from '@grevy/protocol';
import {
  endOlderRows,
  guessedKeys,
  LACKS_START,
  terminatedUnseen,
  updateFromOlder,
} from '../../restoring/older-file/merge-statements.js';
import type { Restoration } from '../../restoring/restoration.js';
import { HISTORY, type Restoring } from '../../restoring/restoring.js';
import type { RunningElement } from '../../restoring/running-state.js';
import { ACTIVE, COUNTED_STATE } from '../../storage/states.js';
import { tokensOf } from '../sequence-flows/restoring.js';
import { changeElement } from './counters.js';
import { elementOf } from './projection.js';
import type { ElementInstanceRow, ElementInstanceTables } from './row.js';

const IS_COUNTED = `type <> ${BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY')}`;

export const ELEMENT_INSTANCE_RESTORING: Restoring<ElementInstanceTables> = {
  fromState: 'The process instances call the functions of this file.',
  olderRows: {
    elementInstances: HISTORY,
    elementCounts: {
      kind: 'counters',
      rows: `SELECT element, ${COUNTED_STATE}, count(*) FROM elementInstances WHERE ${IS_COUNTED} GROUP BY 1, 2`,
    },
    durationCounts: {
      kind: 'counters',
      rows: `SELECT element, durationBucket(endedMs - startedMs), count(*) FROM elementInstances
        WHERE ${IS_COUNTED} AND endedMs IS NOT NULL AND startedMs > 0 GROUP BY 1, 2`,
    },
  },
  trimOlderFile: (older, nowMs) =>
    endOlderRows(
      older,
      'elementInstances',
      `state = ${ACTIVE}`,
      `${terminatedUnseen(nowMs)}, incident = NULL`,
    ),
  removeGuesses: (database) =>
    database.exec(`DELETE FROM main.elementInstances WHERE key IN (${guessedKeys('elementInstances')})`),
  completeRows: (database) => {
    updateFromOlder(database, 'elementInstances', 'startedMs = o.startedMs, since = o.since', LACKS_START);
    updateFromOlder(
      database,
      'elementInstances',
      'called = o.called',
      'n.called IS NULL AND o.called IS NOT NULL',
    );
  },
};

/**
 * Restores the row of a running element instance. Its incident count is reset to zero, because each incident adds itself to the
 * count when it is restored.
 */
export function restoreElementInstance(restoration: Restoration, element: RunningElement): void {
  const { tables } = restoration;
  const { startedMs, cardinality } = element;
  const tokens = tokensOf(tables, element);
  const row = elementOf(tables, restoration.eventOf<'PROCESS_INSTANCE'>(element, 'ELEMENT_ACTIVATED'));
  changeElement(tables, row, { incidents: 0, incident: null, cardinality, tokens });
  if (row.startedMs === 0) tables.elementInstances.put(Object.assign(row, { startedMs }));
}

export async function endUnseenElementInstances(
  restoration: Restoration,
  ended: Partial<ElementInstanceRow>,
): Promise<void> {
  const { tables, running } = restoration;
  for await (const key of restoration.endedUnseen(
    'elementInstances',
    `state = ${ACTIVE}`,
    running.elements,
  )) {
    const row = tables.elementInstances.find(key);
    if (row !== undefined) changeElement(tables, row, { ...ended, incident: null });
    tables.statements.add('UPDATE elementInstances SET isOutcomeUnknown = 1 WHERE key = ?', key);
  }
}
