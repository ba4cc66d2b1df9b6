/**
 * A final safety check during a rolling upgrade: the engine writes no batch that an older follower could not replay (ADR 107).
 */
import { LATEST_FEATURE_LEVEL, requiredFeatureLevel, type AnyRecord } from '@grevy/protocol';
import { invariant } from '../failure.js';
import type { EngineState } from '../state/engine-state.js';

/** Throws `InvariantError` if a handler has written a record that the current feature level does not allow. */
export function checkFeatureLevel(state: EngineState, records: readonly AnyRecord[]): void {
  const level = state.featureLevel.current;
  if (level === LATEST_FEATURE_LEVEL) return;
  for (const record of records) {
    invariant(
      requiredFeatureLevel(record) <= level,
      `Expected ${record.valueType} ${record.intent} to be readable at feature level ${level}`,
    );
  }
}
