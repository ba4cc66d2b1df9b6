/**
 * Derives history data for tokens that wait at a joining gateway, which has no element instance yet. A token's arrival time is
 * the end time of the element that it came from.
 */
import type { HistoryEntry, WaitState } from '@grevy/api';
import type { Model } from '../diagram/model.js';
import type { HistoryRow } from './history-rows.js';

/** Returns the history rows with an extra row for each gateway at which tokens wait. That row comes after its siblings. */
export function withJoins(
  rows: readonly HistoryRow[],
  places: readonly WaitState[],
  model: Model | undefined,
): readonly HistoryRow[] {
  const all = [...rows];
  for (const place of places) {
    const first = firstArrival(place, all, model);
    if (first === undefined) continue;
    const at = all.indexOf(first);
    const after = all.findIndex(({ depth }, index) => index > at && depth < first.depth);
    all.splice(after === -1 ? all.length : after, 0, {
      entry: joinEntry(place, first.entry),
      depth: first.depth,
      waitsAfterKey: first.entry.elementInstanceKey,
    });
  }
  return all;
}

/** Fills in since when tokens have been waiting at each joining gateway, which the server does not report. */
export function withArrivals(
  places: readonly WaitState[],
  rows: readonly HistoryRow[],
  model: Model | undefined,
): readonly WaitState[] {
  return places.map((place) => ({
    ...place,
    sinceDate: place.sinceDate ?? firstArrival(place, rows, model)?.entry.endDate ?? null,
  }));
}

/** For a joining gateway with waiting tokens, returns the history row of the element that sent the earliest token. */
function firstArrival(
  { reason }: WaitState,
  rows: readonly HistoryRow[],
  model: Model | undefined,
): HistoryRow | undefined {
  if (reason.kind !== 'JOIN') return undefined;
  const arrived = reason.arrivedFlowIds.flatMap((flowId) => {
    const source = model?.flows.get(flowId)?.source;
    // If the source element ran several times in a loop, its latest run is used.
    return rows.filter(({ entry }) => entry.elementId === source && entry.endDate !== null).slice(-1);
  });
  return arrived.sort((one, other) => (endOf(one) < endOf(other) ? -1 : 1))[0];
}

const endOf = ({ entry }: HistoryRow) => entry.endDate ?? '';

function joinEntry({ elementId, elementName, elementType }: WaitState, last: HistoryEntry): HistoryEntry {
  return {
    elementInstanceKey: `join ${elementId}`,
    scopeKey: last.scopeKey,
    elementId,
    elementName,
    type: elementType,
    state: 'ACTIVE',
    isOutcomeUnknown: false,
    hasIncident: false,
    startDate: last.endDate,
    endDate: null,
    hasChildren: false,
    calledProcessInstanceKey: null,
  };
}
