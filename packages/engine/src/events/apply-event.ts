/** Looks up the applier of an event in the table of appliers.ts, and applies the event. */
import type { AnyRecord, EventIntentOf, ValueType } from '@grevy/protocol';
import { UnknownEventError } from '../kernel/errors.js';
import { intentTable } from '../kernel/intent-table.js';
import type { EngineState } from '../state/engine-state.js';
import type { AnyApplier } from './applier.js';
import { APPLIERS } from './appliers.js';

/** The appliers of an event, one for each version, oldest first. New events are written with the last version. */
export type EventVersions = readonly (AnyApplier | undefined)[];

const NO_VERSIONS: EventVersions = [];

const findVersions = intentTable<EventVersions>(APPLIERS);

export function versionsOf(valueType: ValueType, intent: string): EventVersions {
  return findVersions(valueType, intent) ?? NO_VERSIONS;
}

/** The version with which an event of this intent is written. */
export function latestEventVersion<V extends ValueType>(valueType: V, intent: EventIntentOf<V>): number {
  return versionsOf(valueType, intent).length;
}

/**
 * Applies an event to the state.
 * @param versions the event's appliers, if the caller has already looked them up
 * @throws UnknownEventError when no applier of its version exists
 */
export function applyEvent(
  state: EngineState,
  record: AnyRecord,
  versions = versionsOf(record.valueType, record.intent),
): void {
  const applier = versions[record.recordVersion - 1];
  if (applier === undefined) {
    throw new UnknownEventError(
      `The event ${record.valueType} ${record.intent} at position ${record.position} has version ` +
        `${record.recordVersion}, which this version of Grevy cannot apply. Start a newer version on this data.`,
    );
  }
  applier(state, record.key, record.value, record.timestamp);
}
